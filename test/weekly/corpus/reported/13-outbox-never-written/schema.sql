CREATE TABLE sales (id text PRIMARY KEY, shop text NOT NULL, amount int NOT NULL);
CREATE TABLE shop_totals (shop text PRIMARY KEY, total int NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
