CREATE TABLE ostatki (artikul text PRIMARY KEY, svobodno int NOT NULL CHECK (svobodno >= 0), v_rezerve int NOT NULL, versiya int NOT NULL DEFAULT 0);
INSERT INTO ostatki VALUES ('A-100', 5, 0);
-- kod_statusa: 1 zarezervirovan, 4 otkaz
CREATE TABLE rezervy (id serial PRIMARY KEY, nomer_zakaza text NOT NULL UNIQUE, artikul text NOT NULL, kolvo int NOT NULL, kod_statusa smallint NOT NULL, deystvuet_do timestamptz);
CREATE TABLE iskhodyashchie (uid uuid PRIMARY KEY DEFAULT gen_random_uuid(), poryadok bigserial, klyuch text NOT NULL, dannye jsonb NOT NULL, st char(1) NOT NULL DEFAULT 'N', popytka int NOT NULL DEFAULT 0);
