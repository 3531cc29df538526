CREATE TABLE balances (customer text PRIMARY KEY, due int NOT NULL);
CREATE TABLE loyalty (customer text PRIMARY KEY, points int NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
