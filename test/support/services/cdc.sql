CREATE TABLE orders (id serial PRIMARY KEY, customer text NOT NULL);
CREATE TABLE outbox (id uuid PRIMARY KEY, payload text NOT NULL);
CREATE PUBLICATION events FOR TABLE outbox;
