CREATE TABLE invoices (id text PRIMARY KEY, paid int NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
