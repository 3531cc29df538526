CREATE TABLE grades (student text, course text, revision int NOT NULL, score int NOT NULL, updated_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (student, course));
CREATE TABLE grade_history (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, student text, course text, revision int, old_score int, new_score int,
  txid bigint DEFAULT txid_current(), changed_at timestamptz DEFAULT now());
CREATE FUNCTION keep_history() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO grade_history (student, course, revision, old_score, new_score) VALUES (NEW.student, NEW.course, NEW.revision, OLD.score, NEW.score);
  RETURN NULL;
END $$;
CREATE TRIGGER grades_history AFTER INSERT OR UPDATE ON grades FOR EACH ROW EXECUTE FUNCTION keep_history();
