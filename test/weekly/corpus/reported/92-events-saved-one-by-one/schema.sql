CREATE TABLE order_events (
  order_id text,
  version int,
  type text NOT NULL,
  detail text NOT NULL,
  PRIMARY KEY (order_id, version)
);
