CREATE TABLE events (
  id text PRIMARY KEY,
  type text NOT NULL,
  subject text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE deliveries (event text PRIMARY KEY, status text NOT NULL, attempts int NOT NULL, next_retry_at timestamptz);
