CREATE TABLE files (id text PRIMARY KEY, owner text NOT NULL, bytes bigint NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
