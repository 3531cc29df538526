CREATE TABLE orders (id text PRIMARY KEY, amount int NOT NULL);
CREATE TABLE jobs (id bigserial PRIMARY KEY, order_id text NOT NULL, locked_at timestamptz, finished_at timestamptz);
CREATE TABLE invoices (order_id text PRIMARY KEY);
