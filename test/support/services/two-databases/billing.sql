CREATE TABLE inbox (event_id uuid PRIMARY KEY, message jsonb NOT NULL, received_at timestamptz DEFAULT now());
CREATE TABLE payments (id bigserial PRIMARY KEY, order_id bigint NOT NULL, amount int NOT NULL);
CREATE TABLE outbox (
  event_id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
  key text NOT NULL,
  body text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
