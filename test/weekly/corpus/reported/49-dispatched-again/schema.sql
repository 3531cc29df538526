CREATE TABLE invoices (order_id text NOT NULL, customer text NOT NULL, amount int NOT NULL);
CREATE TABLE outbox (incoming_id text PRIMARY KEY, outgoing jsonb NOT NULL, dispatched_at timestamptz);
