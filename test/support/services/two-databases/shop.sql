CREATE TABLE orders (id bigserial PRIMARY KEY, customer text NOT NULL, amount int NOT NULL);
CREATE TABLE outbox (id bigserial PRIMARY KEY, payload jsonb NOT NULL, sent_at timestamptz);
