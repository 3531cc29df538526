CREATE TABLE payments (order_id text PRIMARY KEY, charge_id text NOT NULL, amount int NOT NULL);
