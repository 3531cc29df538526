CREATE TABLE enrollments (student text, exam text, attempts int NOT NULL DEFAULT 0, max_attempts int NOT NULL DEFAULT 3, best_score int, updated_at timestamptz, PRIMARY KEY (student, exam));
INSERT INTO enrollments (student, exam) VALUES ('s-11', 'CHEM1'), ('s-12', 'CHEM1');
CREATE TABLE submissions (id text PRIMARY KEY, student text NOT NULL, exam text NOT NULL, score int NOT NULL, received_at timestamptz DEFAULT now());
