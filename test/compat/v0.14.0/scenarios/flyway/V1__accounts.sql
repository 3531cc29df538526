CREATE TABLE accounts (name text PRIMARY KEY);
