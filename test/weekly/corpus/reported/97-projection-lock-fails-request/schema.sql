CREATE TABLE events (position int PRIMARY KEY, student text NOT NULL, course text NOT NULL, UNIQUE (student, course));
CREATE TABLE projections (name text PRIMARY KEY, position int NOT NULL);
CREATE TABLE courses (id text PRIMARY KEY, students int NOT NULL);
INSERT INTO projections VALUES ('courses', 0);
