CREATE TABLE captured_rows (event_id text PRIMARY KEY, source text NOT NULL, content jsonb NOT NULL);
