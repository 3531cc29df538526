CREATE TABLE inbox (event_id text PRIMARY KEY, payload jsonb NOT NULL, handled_at timestamptz);
CREATE TABLE balances (customer text PRIMARY KEY, points numeric NOT NULL);
