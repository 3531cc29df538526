CREATE TABLE runs (
  id text PRIMARY KEY,
  job text NOT NULL,
  status text NOT NULL DEFAULT 'scheduled',
  due_at timestamptz NOT NULL DEFAULT now()
);
