CREATE TABLE "счета" ("номер" text PRIMARY KEY, "остаток" numeric(14,2) NOT NULL, "версия" int NOT NULL DEFAULT 1, "изменён" timestamptz);
INSERT INTO "счета" ("номер", "остаток") VALUES ('40817-01', 10000), ('40817-02', 2000), ('40817-03', 0);
CREATE TABLE "входящие" ("ид_сообщения" text PRIMARY KEY, "раздел" int, "смещение" bigint, "обработчик" text, "получено" timestamptz DEFAULT now());
CREATE TABLE "проводки" ("ид" bigserial PRIMARY KEY, "перевод" text NOT NULL, "счёт" text NOT NULL REFERENCES "счета", "сумма" numeric(14,2) NOT NULL,
  "остаток_после" numeric(14,2) NOT NULL, "проведено" timestamptz NOT NULL DEFAULT now());
