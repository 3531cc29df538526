CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE payments (event_id text, order_id text);
CREATE TABLE stock (sku text PRIMARY KEY, reserved int);
CREATE TABLE orders (order_id text PRIMARY KEY, amount int, version int);
