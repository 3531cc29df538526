CREATE TABLE exam_entries (student text, exam text, attempts int NOT NULL DEFAULT 0, max_attempts int NOT NULL DEFAULT 5, best_score int, last_attempt_at timestamptz, PRIMARY KEY (student, exam));
INSERT INTO exam_entries (student, exam) VALUES ('maya', 'BIO-2'), ('liam', 'BIO-2');
CREATE TABLE submissions (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), submission_id text NOT NULL UNIQUE, student text NOT NULL, exam text NOT NULL, score int NOT NULL, counted boolean NOT NULL, received_at timestamptz NOT NULL DEFAULT now());
