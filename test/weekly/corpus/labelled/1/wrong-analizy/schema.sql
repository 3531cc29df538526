CREATE TABLE "нормы" ("показатель" text PRIMARY KEY, "верхняя_граница" numeric NOT NULL);
INSERT INTO "нормы" VALUES ('калий', 5.5);
CREATE TABLE "результаты" ("ид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "проба" text NOT NULL UNIQUE, "карта" text NOT NULL, "показатель" text NOT NULL, "значение" numeric NOT NULL, "критично" boolean NOT NULL, "получено" timestamptz NOT NULL DEFAULT now());
