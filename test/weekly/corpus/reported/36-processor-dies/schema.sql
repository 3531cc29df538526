CREATE TABLE projects (id text PRIMARY KEY, commits int NOT NULL, files int NOT NULL);
CREATE TABLE event_log (
  id text PRIMARY KEY,
  project text NOT NULL,
  files int NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now(),
  processed_at timestamptz
);
