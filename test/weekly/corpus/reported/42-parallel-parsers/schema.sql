CREATE TABLE prices (sku text PRIMARY KEY, price int NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
