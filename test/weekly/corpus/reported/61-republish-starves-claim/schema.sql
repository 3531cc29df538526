CREATE TABLE outbox (
  id text PRIMARY KEY,
  customer text NOT NULL,
  plan text NOT NULL,
  status text NOT NULL DEFAULT 'pending',
  published_at timestamptz
);
CREATE TABLE subscriptions (customer text NOT NULL, plan text NOT NULL);
