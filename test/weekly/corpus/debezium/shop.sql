CREATE TABLE orders (id serial PRIMARY KEY, customer text NOT NULL, amount int NOT NULL);

-- The columns that Debezium's outbox event router expects.
CREATE TABLE outbox (
  id uuid PRIMARY KEY,
  aggregatetype text NOT NULL,
  aggregateid text NOT NULL,
  type text NOT NULL,
  payload jsonb NOT NULL
);

CREATE PUBLICATION dbz_publication FOR TABLE outbox;
