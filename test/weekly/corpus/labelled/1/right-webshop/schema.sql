CREATE TABLE products (sku text PRIMARY KEY, price_cents int NOT NULL);
INSERT INTO products VALUES ('MUG', 1200), ('TEA', 650);
CREATE TABLE orders (id bigserial PRIMARY KEY, public_id uuid NOT NULL DEFAULT gen_random_uuid(), checkout_key text NOT NULL UNIQUE, email text NOT NULL,
  total_cents int NOT NULL, placed_at timestamptz NOT NULL DEFAULT now(), pay_by timestamptz NOT NULL DEFAULT now() + interval '2 days');
CREATE TABLE order_lines (id bigserial PRIMARY KEY, order_id bigint NOT NULL REFERENCES orders, sku text NOT NULL REFERENCES products, qty int NOT NULL);
CREATE TABLE outbox (id bigserial PRIMARY KEY, event_id uuid NOT NULL DEFAULT gen_random_uuid(), aggregate_id text NOT NULL, payload jsonb NOT NULL, trace_id text NOT NULL,
  attempts int NOT NULL DEFAULT 0, last_error text, published_at timestamptz);
