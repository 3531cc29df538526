CREATE TABLE comments (id text PRIMARY KEY, document text NOT NULL, body text NOT NULL);
