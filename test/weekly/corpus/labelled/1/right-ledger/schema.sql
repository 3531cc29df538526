CREATE TABLE accounts (iban text PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0), lock_version int NOT NULL DEFAULT 0, updated_at timestamptz);
INSERT INTO accounts (iban, balance) VALUES ('GB01', 10000), ('GB02', 500);
CREATE TABLE processed_messages (message_id text PRIMARY KEY, kafka_offset bigint NOT NULL, handled_by text NOT NULL, processed_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE postings (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, reference text NOT NULL, iban text NOT NULL REFERENCES accounts, amount int NOT NULL, balance_after int NOT NULL, booked_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE pending_events (seq bigserial PRIMARY KEY, key text NOT NULL, body jsonb NOT NULL);
