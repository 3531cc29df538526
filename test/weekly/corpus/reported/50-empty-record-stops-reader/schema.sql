CREATE TABLE log_lines (id text PRIMARY KEY, source text NOT NULL, line text NOT NULL);
