CREATE TABLE run_states (run text, state text, PRIMARY KEY (run, state));
CREATE TABLE timelines (root text PRIMARY KEY, steps text[] NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  sent_at timestamptz
);
