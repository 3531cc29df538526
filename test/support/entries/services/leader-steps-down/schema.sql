CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  event_id text NOT NULL UNIQUE,
  amount integer NOT NULL,
  sent boolean NOT NULL DEFAULT false
);

CREATE TABLE ledger (event_id text NOT NULL, amount integer NOT NULL);
