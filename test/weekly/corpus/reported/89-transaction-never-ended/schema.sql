CREATE TABLE shipments (id text PRIMARY KEY, customer text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
