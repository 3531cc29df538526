CREATE TABLE "обработанные_сообщения" ("ид" text PRIMARY KEY, "время" timestamptz NOT NULL DEFAULT now());
CREATE TABLE "препараты" ("название" text PRIMARY KEY, "остаток" int NOT NULL, "версия" int NOT NULL DEFAULT 0);
INSERT INTO "препараты" VALUES ('трамадол', 30);
CREATE TABLE "продажи" ("ид" serial PRIMARY KEY, "рецепт" text NOT NULL, "препарат" text NOT NULL, "упаковок" int NOT NULL, "дата" timestamptz NOT NULL DEFAULT now());
-- Обязательный журнал предметно-количественного учёта.
CREATE TABLE "журнал_операций" ("ид" serial PRIMARY KEY, "время" timestamptz NOT NULL DEFAULT now(), "пользователь" text NOT NULL, "сообщение" text NOT NULL);
