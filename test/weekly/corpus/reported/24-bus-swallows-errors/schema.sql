CREATE TABLE deliveries (id text PRIMARY KEY, carrier text NOT NULL, fee int NOT NULL);
CREATE TABLE wallets (carrier text PRIMARY KEY, balance int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
