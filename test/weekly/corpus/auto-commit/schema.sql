CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE stock (product text PRIMARY KEY, reserved int NOT NULL);
