CREATE TABLE consumption (meter text PRIMARY KEY, kwh int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
