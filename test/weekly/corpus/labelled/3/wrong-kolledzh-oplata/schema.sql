CREATE TABLE dogovory (nomer text PRIMARY KEY, dolg int NOT NULL, obnovlen timestamptz);
CREATE TABLE platezhi (kvitanciya text PRIMARY KEY, uid uuid NOT NULL DEFAULT gen_random_uuid(), dogovor text NOT NULL REFERENCES dogovory, summa int NOT NULL, prinyat timestamptz NOT NULL DEFAULT now(), opublikovan timestamptz);
INSERT INTO dogovory (nomer, dolg) VALUES ('D-26-14', 90000), ('D-26-15', 72000);
