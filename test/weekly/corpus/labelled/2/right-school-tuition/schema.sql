CREATE TABLE invoices (id bigserial PRIMARY KEY, family text NOT NULL, term text NOT NULL, amount_cents int NOT NULL, mandate text NOT NULL,
  status text NOT NULL DEFAULT 'open', due_on date NOT NULL DEFAULT current_date + 14, paid_at timestamptz, run_after timestamptz NOT NULL DEFAULT now(), UNIQUE (family, term));
CREATE TABLE gateway_calls (id bigserial PRIMARY KEY, invoice_id bigint NOT NULL REFERENCES invoices, ok boolean NOT NULL, detail text, took_ms int NOT NULL, at timestamptz DEFAULT now());
