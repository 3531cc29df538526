CREATE TABLE orders (id text PRIMARY KEY, booked int NOT NULL DEFAULT 0);
CREATE TABLE jobs (
  parcel text PRIMARY KEY,
  order_id text NOT NULL REFERENCES orders,
  created_at timestamptz NOT NULL DEFAULT now(),
  done_at timestamptz
);
