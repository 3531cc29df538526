CREATE TABLE patients (id text PRIMARY KEY, clinic text NOT NULL, born date NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
