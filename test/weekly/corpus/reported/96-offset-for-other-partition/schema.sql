CREATE TABLE log_lines (event_id text PRIMARY KEY, host text NOT NULL, line text NOT NULL);
