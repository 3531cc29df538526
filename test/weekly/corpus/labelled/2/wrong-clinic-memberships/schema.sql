CREATE TABLE memberships (patient text PRIMARY KEY, plan text NOT NULL, expires_at timestamptz NOT NULL, updated_at timestamptz NOT NULL DEFAULT now());
INSERT INTO memberships VALUES ('pt-31', 'dental', now() + interval '5 days'), ('pt-58', 'family', now() - interval '12 days');
CREATE TABLE plan_payments (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), payment_id text NOT NULL UNIQUE, patient text NOT NULL, amount_cents int NOT NULL,
  applied boolean NOT NULL DEFAULT false, received_at timestamptz DEFAULT now());
