CREATE TABLE outbox (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  event_id text NOT NULL UNIQUE,
  key text NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  published_at timestamptz,
  parked_at timestamptz
);
