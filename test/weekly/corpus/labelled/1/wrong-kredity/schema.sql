-- "Версия" — номер действующей редакции договора: печатается в графике платежей и ссылается на подписанное соглашение.
CREATE TABLE "КредитныеДоговоры" ("Номер" text PRIMARY KEY, "Ставка" numeric(5,2) NOT NULL, "СрокМесяцев" int NOT NULL, "Версия" int NOT NULL DEFAULT 1, "ДатаИзменения" timestamptz);
INSERT INTO "КредитныеДоговоры" VALUES ('КД-204', 21, 36), ('КД-377', 19, 36);
CREATE TABLE "ДопСоглашения" ("Ссылка" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "Заявление" text NOT NULL UNIQUE, "Договор" text NOT NULL REFERENCES "КредитныеДоговоры",
  "ВерсияДоговора" int NOT NULL, "Ставка" numeric(5,2) NOT NULL, "СрокМесяцев" int NOT NULL, "Подписано" timestamptz NOT NULL DEFAULT now());
