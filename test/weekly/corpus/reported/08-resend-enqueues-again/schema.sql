CREATE TABLE messages (id text PRIMARY KEY, recipient text NOT NULL, subject text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  event_id uuid NOT NULL DEFAULT gen_random_uuid(),
  sent_at timestamptz
);
