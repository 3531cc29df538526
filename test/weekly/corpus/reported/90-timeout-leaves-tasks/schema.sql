CREATE TABLE jobs (
  id text PRIMARY KEY,
  term text NOT NULL,
  status text NOT NULL DEFAULT 'running',
  created_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE tasks (
  job text,
  archive text,
  status text NOT NULL DEFAULT 'pending',
  due_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (job, archive)
);
