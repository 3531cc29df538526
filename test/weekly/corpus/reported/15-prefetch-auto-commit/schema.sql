CREATE TABLE stock (sku text PRIMARY KEY, units int NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
