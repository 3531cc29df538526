CREATE TABLE "остатки" ("артикул" text PRIMARY KEY, "свободно" int NOT NULL, "версия" int NOT NULL DEFAULT 0);
CREATE TABLE "резервы" ("номер" int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, "заказ" text NOT NULL UNIQUE, "артикул" text NOT NULL, "количество" int NOT NULL, "подтверждён" boolean NOT NULL, "истекает" timestamptz NOT NULL DEFAULT now() + interval '48 hours');
CREATE TABLE "исходящие" ("ид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "тело" jsonb NOT NULL, "статус" text NOT NULL DEFAULT 'новое', "аренда_до" timestamptz, "метка_аренды" uuid, "номер_попытки" int NOT NULL DEFAULT 0, "создано" timestamptz NOT NULL DEFAULT now());
INSERT INTO "остатки" VALUES ('ЧАЙ-12', 40, 0);
