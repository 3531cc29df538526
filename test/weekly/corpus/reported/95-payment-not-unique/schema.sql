CREATE TABLE top_ups (id bigserial PRIMARY KEY, payment text NOT NULL, account text NOT NULL, cents bigint NOT NULL);
CREATE INDEX ON top_ups (payment);
CREATE TABLE balances (account text PRIMARY KEY, cents numeric NOT NULL);
