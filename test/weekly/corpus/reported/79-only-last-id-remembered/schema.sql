CREATE TABLE totals (account text PRIMARY KEY, transfers int NOT NULL, amount numeric NOT NULL, last_event_id text);
CREATE TABLE inbox (event_id text PRIMARY KEY);
