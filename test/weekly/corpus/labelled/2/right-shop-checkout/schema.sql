CREATE TABLE products (sku text PRIMARY KEY, price_cents int NOT NULL);
INSERT INTO products VALUES ('KETTLE', 3499), ('MUG', 650);
CREATE SEQUENCE order_no_seq START 100200;
CREATE TABLE orders (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), order_no text NOT NULL DEFAULT 'SO-' || nextval('order_no_seq'),
  checkout_key text NOT NULL UNIQUE, customer text NOT NULL, sku text NOT NULL REFERENCES products, qty int NOT NULL, total_cents int NOT NULL,
  placed_at timestamptz NOT NULL DEFAULT now(), pay_by timestamptz NOT NULL DEFAULT now() + interval '2 days');
CREATE TABLE outbox (id bigserial PRIMARY KEY, event_id uuid NOT NULL DEFAULT gen_random_uuid(), aggregate_key text NOT NULL, payload jsonb NOT NULL,
  attempts int NOT NULL DEFAULT 0, last_error text, next_attempt_at timestamptz NOT NULL DEFAULT now(), published_at timestamptz);
