CREATE TABLE inbox (event_id text PRIMARY KEY, payload jsonb NOT NULL, status text NOT NULL);
