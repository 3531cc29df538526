CREATE TABLE campaigns (id text PRIMARY KEY, raised int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
