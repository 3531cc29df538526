CREATE TABLE jobs (id text PRIMARY KEY, member text NOT NULL, plan text NOT NULL, done_at timestamptz);
CREATE TABLE renewals (member text NOT NULL, plan text NOT NULL);
