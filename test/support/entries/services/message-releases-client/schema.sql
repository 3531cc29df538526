CREATE TABLE payments (event_id text PRIMARY KEY, amount integer NOT NULL);
