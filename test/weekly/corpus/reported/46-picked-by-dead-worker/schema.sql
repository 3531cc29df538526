CREATE TABLE jobs (
  id text PRIMARY KEY,
  customer text NOT NULL,
  hours int NOT NULL,
  rate int NOT NULL,
  status text NOT NULL DEFAULT 'queued',
  worker uuid,
  heartbeat_at timestamptz,
  created_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE invoices (job text NOT NULL, customer text NOT NULL, total int NOT NULL);
