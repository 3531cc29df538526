CREATE TABLE applications (id text PRIMARY KEY, status text NOT NULL);
CREATE TABLE status_changes (id text PRIMARY KEY, application_id text NOT NULL, status text NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  attempted_at timestamptz,
  sent_at timestamptz
);
