CREATE TABLE dogovory (nomer text PRIMARY KEY, uchenik text NOT NULL, dolg int NOT NULL, sostoyanie text NOT NULL DEFAULT 'est_dolg');
INSERT INTO dogovory VALUES ('D-15', 'Sokolova Masha', 4500);
CREATE TABLE platezhi (id serial PRIMARY KEY, nomer_platezha text NOT NULL UNIQUE, dogovor text NOT NULL REFERENCES dogovory, summa int NOT NULL, klyuch_cheka uuid NOT NULL DEFAULT gen_random_uuid(), chek_probit timestamptz);
CREATE TABLE istoriya_dolga (id serial PRIMARY KEY, platezh_id int NOT NULL REFERENCES platezhi, bylo int NOT NULL, stalo int NOT NULL, kogda timestamptz NOT NULL DEFAULT now());
