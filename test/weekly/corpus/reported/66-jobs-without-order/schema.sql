CREATE TABLE jobs (
  id text PRIMARY KEY,
  layer text NOT NULL,
  style text NOT NULL,
  status text NOT NULL DEFAULT 'created',
  created_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE layers (id text PRIMARY KEY, style text NOT NULL);
