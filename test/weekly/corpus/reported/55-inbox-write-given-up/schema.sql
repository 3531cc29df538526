CREATE TABLE inbox (event_id text PRIMARY KEY, payload jsonb NOT NULL, handled_at timestamptz);
CREATE TABLE deposits (account text NOT NULL, amount int NOT NULL);
