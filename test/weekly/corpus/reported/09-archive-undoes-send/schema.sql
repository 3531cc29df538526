CREATE TABLE products (sku text PRIMARY KEY, title text NOT NULL);
CREATE TABLE event_archive (event_id text PRIMARY KEY, summary varchar(40) NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  payload jsonb NOT NULL,
  archive_refused boolean NOT NULL DEFAULT false,
  sent_at timestamptz
);
