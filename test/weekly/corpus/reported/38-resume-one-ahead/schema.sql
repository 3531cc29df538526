CREATE TABLE shows (id text PRIMARY KEY, sold int NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
