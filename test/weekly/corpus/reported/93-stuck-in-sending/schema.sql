CREATE TABLE emails (
  id text PRIMARY KEY,
  recipient text NOT NULL,
  template text NOT NULL,
  status text NOT NULL DEFAULT 'queued',
  started_at timestamptz,
  due_at timestamptz NOT NULL DEFAULT now()
);
