CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE payments (event_id text NOT NULL, amount integer NOT NULL);
