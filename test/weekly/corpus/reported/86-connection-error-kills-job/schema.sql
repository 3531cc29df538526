CREATE TABLE invoices (
  id text PRIMARY KEY,
  customer text NOT NULL,
  amount bigint NOT NULL,
  payment text NOT NULL DEFAULT 'pending'
);
CREATE TABLE jobs (
  invoice text PRIMARY KEY,
  status text NOT NULL DEFAULT 'queued',
  attempts int NOT NULL DEFAULT 0,
  due_at timestamptz NOT NULL DEFAULT now()
);
