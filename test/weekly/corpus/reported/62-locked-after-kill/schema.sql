CREATE TABLE jobs (
  id text PRIMARY KEY,
  customer text NOT NULL,
  premium int NOT NULL,
  status text NOT NULL DEFAULT 'queued',
  created_at timestamptz NOT NULL DEFAULT now(),
  locked_at timestamptz
);
CREATE TABLE policies (customer text NOT NULL, premium int NOT NULL);
