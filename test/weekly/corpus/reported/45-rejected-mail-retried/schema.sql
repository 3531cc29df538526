CREATE TABLE outbox (
  id text PRIMARY KEY,
  recipient text NOT NULL,
  subject text NOT NULL,
  status text NOT NULL DEFAULT 'pending',
  due_at timestamptz NOT NULL DEFAULT now()
);
