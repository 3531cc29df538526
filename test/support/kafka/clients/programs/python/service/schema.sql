CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE charges (event_id text, amount int);
