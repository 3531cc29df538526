CREATE TABLE bookings (id text PRIMARY KEY, hotel text NOT NULL, nights int NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  due_at timestamptz NOT NULL DEFAULT now(),
  sent_at timestamptz
);
