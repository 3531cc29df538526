CREATE TABLE jobs (id text PRIMARY KEY, status text NOT NULL);
CREATE TABLE prompts (job text NOT NULL, notice text NOT NULL);
CREATE TABLE mailboxes (job text NOT NULL, notice text NOT NULL);
CREATE TABLE notice_queue (
  id text PRIMARY KEY,
  parent text NOT NULL,
  notice text NOT NULL,
  attempts int NOT NULL DEFAULT 0,
  due_at timestamptz NOT NULL DEFAULT now()
);
CREATE TABLE inbox (event_id text PRIMARY KEY);
