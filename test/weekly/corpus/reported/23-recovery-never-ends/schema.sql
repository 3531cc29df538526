CREATE TABLE carts (id text PRIMARY KEY, items int NOT NULL, total int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
