-- result_code: 0 approved, 51 declined for good
CREATE TABLE loan_decisions (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), application_no text NOT NULL UNIQUE, customer text NOT NULL, amount int NOT NULL,
  result_code smallint NOT NULL, retries int NOT NULL, last_error text, decided_at timestamptz NOT NULL DEFAULT now());
