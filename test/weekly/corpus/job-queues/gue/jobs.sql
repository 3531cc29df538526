CREATE TABLE gue_jobs (
  job_id text PRIMARY KEY,
  priority smallint NOT NULL,
  run_at timestamptz NOT NULL,
  job_type text NOT NULL,
  args bytea NOT NULL,
  error_count integer NOT NULL DEFAULT 0,
  last_error text,
  queue text NOT NULL,
  created_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL
);
