CREATE TABLE ratings (product text PRIMARY KEY, reviews int NOT NULL, stars int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
