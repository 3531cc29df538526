CREATE TABLE inbox (event_id uuid PRIMARY KEY, received_at timestamptz DEFAULT now());
CREATE TABLE payments (id bigserial PRIMARY KEY, order_id uuid NOT NULL, amount int NOT NULL);
