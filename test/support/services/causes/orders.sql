CREATE TABLE orders (id uuid PRIMARY KEY, customer text NOT NULL, amount int NOT NULL, is_paid boolean DEFAULT false);
CREATE TABLE requests (key text PRIMARY KEY, order_id uuid NOT NULL REFERENCES orders);
