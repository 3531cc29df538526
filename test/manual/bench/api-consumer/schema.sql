CREATE TABLE payments (order_id text PRIMARY KEY, amount int NOT NULL, status text NOT NULL);
CREATE TABLE rejected (value text PRIMARY KEY);
