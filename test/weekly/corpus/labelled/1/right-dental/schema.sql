CREATE TABLE appointments (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), booking_ref text NOT NULL UNIQUE, dentist text NOT NULL, starts_at timestamptz NOT NULL, created_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE text_messages (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), appointment_id uuid NOT NULL REFERENCES appointments, phone text NOT NULL, body text NOT NULL,
  status text NOT NULL DEFAULT 'pending', tries int NOT NULL DEFAULT 0, run_after timestamptz NOT NULL DEFAULT now(), failure_reason text, sent_at timestamptz);
