CREATE TABLE invoices (event_id text PRIMARY KEY, order_id text NOT NULL);
