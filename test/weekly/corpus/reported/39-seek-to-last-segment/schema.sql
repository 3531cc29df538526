CREATE TABLE documents (id text PRIMARY KEY, body text NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
