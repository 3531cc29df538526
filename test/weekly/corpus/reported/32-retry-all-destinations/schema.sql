CREATE TABLE users (id text PRIMARY KEY, plan text NOT NULL);
CREATE TABLE warehouse (user_id text NOT NULL, plan text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  in_warehouse boolean NOT NULL DEFAULT false,
  sent_at timestamptz
);
