CREATE TABLE grades (id bigserial PRIMARY KEY, student text NOT NULL, assignment text NOT NULL, score int NOT NULL, revision int NOT NULL, teacher text NOT NULL, updated_at timestamptz NOT NULL DEFAULT now(), UNIQUE (student, assignment));
CREATE TABLE grade_history (id bigserial PRIMARY KEY, grade_id bigint NOT NULL REFERENCES grades, operation text NOT NULL, old_row jsonb, new_row jsonb NOT NULL, txid bigint NOT NULL DEFAULT txid_current(), changed_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE consumer_progress (topic text, partition_no int, last_offset bigint NOT NULL, seen_at timestamptz NOT NULL, PRIMARY KEY (topic, partition_no));
CREATE FUNCTION keep_history() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO grade_history (grade_id, operation, old_row, new_row) VALUES (NEW.id, TG_OP, to_jsonb(OLD), to_jsonb(NEW));
  RETURN NEW;
END $$;
CREATE TRIGGER grades_history AFTER INSERT OR UPDATE ON grades FOR EACH ROW EXECUTE FUNCTION keep_history();
