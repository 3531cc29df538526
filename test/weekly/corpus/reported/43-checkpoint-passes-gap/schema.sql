CREATE TABLE events (
  position bigserial PRIMARY KEY,
  event_id text NOT NULL UNIQUE,
  account text NOT NULL,
  amount int NOT NULL
);
CREATE TABLE checkpoints (subscription text PRIMARY KEY, position bigint NOT NULL);
CREATE TABLE balances (account text PRIMARY KEY, total int NOT NULL);
INSERT INTO checkpoints VALUES ('balances', 0);
