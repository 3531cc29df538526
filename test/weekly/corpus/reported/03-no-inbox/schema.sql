CREATE TABLE earnings (driver text PRIMARY KEY, total int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
