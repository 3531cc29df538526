CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE payments (id text PRIMARY KEY, amount int NOT NULL);
CREATE TABLE outbox (id bigserial PRIMARY KEY, topic text NOT NULL, payload jsonb NOT NULL);
