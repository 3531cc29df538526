CREATE TABLE teams (id text PRIMARY KEY, credits int NOT NULL);
CREATE TABLE jobs (
  id text PRIMARY KEY,
  team text NOT NULL,
  dataset text NOT NULL,
  status text NOT NULL DEFAULT 'pending',
  attempt int NOT NULL DEFAULT 1,
  due_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE ledger (job text, attempt int, kind text, credits int NOT NULL, PRIMARY KEY (job, attempt, kind));
INSERT INTO teams VALUES ('retina', 100), ('cortex', 100);
