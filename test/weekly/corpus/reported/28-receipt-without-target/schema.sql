CREATE TABLE tasks (session text, id text, cancelled boolean NOT NULL DEFAULT false, PRIMARY KEY (session, id));
CREATE TABLE receipts (session text, scope text, request_key text, PRIMARY KEY (session, scope, request_key));
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
