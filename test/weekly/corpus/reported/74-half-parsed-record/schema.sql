CREATE TABLE trades (id text PRIMARY KEY, symbol text NOT NULL, price numeric NOT NULL, shares numeric NOT NULL);
