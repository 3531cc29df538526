CREATE TABLE "нумератор" ("серия" text PRIMARY KEY, "последний" int NOT NULL);
CREATE TABLE "счета" ("ид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "номер" text NOT NULL UNIQUE, "отгрузка" text NOT NULL UNIQUE, "покупатель" text NOT NULL, "сумма" numeric(12,2) NOT NULL, "выставлен" timestamptz NOT NULL DEFAULT now(), "оплатить_до" timestamptz NOT NULL DEFAULT now() + interval '10 days');
INSERT INTO "нумератор" VALUES ('СЧ', 416);
