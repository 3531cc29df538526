CREATE TABLE events (seq bigserial PRIMARY KEY, id text NOT NULL UNIQUE, account text NOT NULL, amount bigint NOT NULL);
CREATE TABLE projections (name text PRIMARY KEY, position bigint NOT NULL);
CREATE TABLE balances (account text PRIMARY KEY, amount numeric NOT NULL);
INSERT INTO projections VALUES ('balances', 0);
