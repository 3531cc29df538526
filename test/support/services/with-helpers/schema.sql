CREATE TABLE orders (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), customer text, amount int, status text);
CREATE TABLE payments (event_id text, amount int);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (id serial PRIMARY KEY, payload bytea, sent boolean DEFAULT false);
CREATE TABLE wallet AS SELECT 0 AS balance;
