CREATE TABLE members (id text PRIMARY KEY, email text NOT NULL, subscribed boolean NOT NULL DEFAULT false);
CREATE TABLE jobs (
  member text PRIMARY KEY,
  failed boolean NOT NULL DEFAULT false,
  due_at timestamptz NOT NULL DEFAULT now()
);
