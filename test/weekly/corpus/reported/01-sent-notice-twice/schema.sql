CREATE TABLE orders (id text PRIMARY KEY, customer text NOT NULL, total int NOT NULL);
CREATE TABLE order_activity (id bigserial PRIMARY KEY, order_id text NOT NULL REFERENCES orders, note text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
