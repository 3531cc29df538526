CREATE TABLE cluster (epoch int PRIMARY KEY);
CREATE TABLE edits (id text PRIMARY KEY, document text NOT NULL, change text NOT NULL, epoch int NOT NULL);
INSERT INTO cluster VALUES (1);
