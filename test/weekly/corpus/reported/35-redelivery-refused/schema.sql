CREATE TABLE webhooks (delivery text PRIMARY KEY, repository text NOT NULL);
CREATE TABLE builds (delivery text PRIMARY KEY REFERENCES webhooks, branch text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
