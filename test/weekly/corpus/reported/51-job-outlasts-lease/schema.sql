CREATE TABLE jobs (
  id text PRIMARY KEY,
  recipient text NOT NULL,
  template text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now(),
  reserved_at timestamptz,
  done_at timestamptz
);
CREATE TABLE letters (recipient text NOT NULL, body text NOT NULL);
