CREATE TABLE jobs (
  id text PRIMARY KEY,
  total int NOT NULL,
  months int NOT NULL,
  status text NOT NULL DEFAULT 'scheduled',
  failures int NOT NULL DEFAULT 0,
  max_retries int NOT NULL DEFAULT 4,
  retry_delay interval NOT NULL DEFAULT '1 second',
  due_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE plans (job text NOT NULL, installment int NOT NULL);
