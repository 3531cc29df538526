CREATE TABLE changes (id text PRIMARY KEY, switch text NOT NULL, state text NOT NULL);
CREATE TABLE switches (id text PRIMARY KEY, state text NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
