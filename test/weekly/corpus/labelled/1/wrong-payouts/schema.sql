CREATE TABLE savings_accounts (number text PRIMARY KEY, balance int NOT NULL);
INSERT INTO savings_accounts VALUES ('SAV-1', 1000);
CREATE TABLE withdrawals (id bigserial PRIMARY KEY, client_ref text NOT NULL UNIQUE, account text NOT NULL REFERENCES savings_accounts, to_iban text NOT NULL, amount int NOT NULL,
  status text NOT NULL DEFAULT 'queued', request_key uuid, locked_until timestamptz NOT NULL DEFAULT now(), retry_count int NOT NULL DEFAULT 0, paid_at timestamptz);
