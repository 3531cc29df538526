CREATE TABLE "ученики" ("код" text PRIMARY KEY, "класс" text NOT NULL, "версия" int NOT NULL DEFAULT 1, "изменено" timestamptz);
INSERT INTO "ученики" ("код", "класс") VALUES ('у-101', '6А'), ('у-117', '8В');
CREATE TABLE "приказы" ("номер" text PRIMARY KEY, "ученик" text NOT NULL, "ид_события" uuid NOT NULL DEFAULT gen_random_uuid(), "разослан" boolean NOT NULL DEFAULT false, "дата" date DEFAULT current_date);
