CREATE TABLE sink (name text PRIMARY KEY, paused boolean NOT NULL, revision int NOT NULL);
CREATE TABLE views (id text PRIMARY KEY, page text NOT NULL);
INSERT INTO sink VALUES ('views', false, 0);
