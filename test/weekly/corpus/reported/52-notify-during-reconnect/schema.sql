CREATE TABLE events (
  position bigserial PRIMARY KEY,
  event_id text NOT NULL UNIQUE,
  show text NOT NULL,
  seats int NOT NULL
);
CREATE TABLE subscriptions (name text PRIMARY KEY, last_seen bigint NOT NULL);
CREATE TABLE shows (id text PRIMARY KEY, seats_sold int NOT NULL);
INSERT INTO subscriptions VALUES ('sales', 0);
