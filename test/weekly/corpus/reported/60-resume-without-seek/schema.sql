CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE members (id text PRIMARY KEY, points int NOT NULL);
