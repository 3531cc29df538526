CREATE TABLE snapshots (cart text PRIMARY KEY, items int NOT NULL, total int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
