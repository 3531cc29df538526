CREATE TABLE courses (code text PRIMARY KEY, capacity int NOT NULL);
INSERT INTO courses VALUES ('CHEM-1', 1);
CREATE TABLE inbox (command_id text PRIMARY KEY, deliveries int NOT NULL DEFAULT 1, first_seen timestamptz NOT NULL DEFAULT now(), last_seen timestamptz NOT NULL DEFAULT now());
CREATE TABLE enrolments (id serial PRIMARY KEY, course text NOT NULL REFERENCES courses, pupil text NOT NULL, state text NOT NULL, modified timestamptz NOT NULL DEFAULT now());
CREATE TABLE audit_log (id bigserial PRIMARY KEY, table_name text NOT NULL, operation text NOT NULL, old_row jsonb, new_row jsonb, txid bigint NOT NULL DEFAULT txid_current(), at timestamptz NOT NULL DEFAULT now());
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO audit_log (table_name, operation, old_row, new_row) VALUES (TG_TABLE_NAME, TG_OP, to_jsonb(OLD), to_jsonb(NEW));
  RETURN NEW;
END $$;
CREATE TRIGGER audit AFTER INSERT OR UPDATE ON enrolments FOR EACH ROW EXECUTE FUNCTION audit();
