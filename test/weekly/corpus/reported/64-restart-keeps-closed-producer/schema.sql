CREATE TABLE tickets (id text PRIMARY KEY, subject text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
