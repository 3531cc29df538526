CREATE TABLE meters (customer text PRIMARY KEY, units int NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
