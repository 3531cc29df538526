CREATE TABLE orders (id text PRIMARY KEY, amount int NOT NULL);
CREATE TABLE outbox (id bigserial PRIMARY KEY, topic text NOT NULL, payload jsonb NOT NULL);
