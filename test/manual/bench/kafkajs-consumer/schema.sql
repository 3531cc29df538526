CREATE TABLE inbox (id text PRIMARY KEY);
CREATE TABLE accounts (name text PRIMARY KEY, balance int NOT NULL);
CREATE TABLE rejected (value text PRIMARY KEY);
