CREATE TABLE submissions (id text PRIMARY KEY, student text NOT NULL, exam text NOT NULL, score int NOT NULL, received_at timestamptz NOT NULL DEFAULT now());
CREATE TABLE enrolments (id serial PRIMARY KEY, student text NOT NULL, exam text NOT NULL, status smallint NOT NULL DEFAULT 1, best_score int, attempts int NOT NULL DEFAULT 0, updated_at timestamptz, UNIQUE (student, exam));
INSERT INTO enrolments (student, exam) VALUES ('noah', 'algebra'), ('ivy', 'algebra');
