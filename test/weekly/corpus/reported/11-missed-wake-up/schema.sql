CREATE TABLE pages (path text PRIMARY KEY, views int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
