CREATE TABLE reference_ranges (test text PRIMARY KEY, low numeric, high numeric);
INSERT INTO reference_ranges VALUES ('GLU', 3.9, 5.6), ('HGB', 120, 160);
-- state: 10 received, 30 filed
CREATE TABLE hl7_messages (message_id text PRIMARY KEY, body jsonb NOT NULL, state smallint NOT NULL DEFAULT 10, times_seen int NOT NULL DEFAULT 1,
  first_seen timestamptz NOT NULL DEFAULT now(), last_seen timestamptz NOT NULL DEFAULT now());
CREATE TABLE lab_results (id serial PRIMARY KEY, barcode text NOT NULL, mrn text NOT NULL, test text NOT NULL, value numeric NOT NULL, flag char(1) NOT NULL, filed_at timestamptz DEFAULT now());
CREATE TABLE portal_links (result_id int PRIMARY KEY REFERENCES lab_results, token text NOT NULL, expires_at timestamptz NOT NULL);
