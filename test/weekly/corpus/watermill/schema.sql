-- Watermill creates its own two tables.
CREATE TABLE orders (id text PRIMARY KEY, customer text NOT NULL, total bigint NOT NULL);
CREATE TABLE accounts (customer text PRIMARY KEY, balance bigint NOT NULL);
CREATE TABLE inbox (message_uuid text PRIMARY KEY);
