CREATE TABLE "ученики" ("ид" serial PRIMARY KEY, "приказ" text NOT NULL UNIQUE, "фио" text NOT NULL, "класс" text NOT NULL);
CREATE TABLE "пропуска" ("карта" text PRIMARY KEY, "ученик_ид" int NOT NULL REFERENCES "ученики", "годен_до" date NOT NULL DEFAULT '2027-06-30', "синхронизирован" timestamptz);
