CREATE TABLE "карты_питания" ("карта" text PRIMARY KEY, "ученик" text NOT NULL, "баланс" int NOT NULL, "обновлено" timestamptz);
INSERT INTO "карты_питания" VALUES ('К-512', 'Соколова Маша', 40), ('К-640', 'Орлов Петя', 0);
CREATE TABLE "пополнения" ("пп" bigserial PRIMARY KEY, "платёж" text NOT NULL UNIQUE, "карта" text NOT NULL REFERENCES "карты_питания", "сумма" int NOT NULL, "принято" timestamptz NOT NULL DEFAULT now());
CREATE TABLE "журнал_запросов" ("ид" bigserial PRIMARY KEY, "путь" text, "код_ответа" int, "длительность_мс" int, "время" timestamptz DEFAULT now());
CREATE TABLE "позиция_выгрузки" ("поток" text PRIMARY KEY, "последний" bigint NOT NULL);
INSERT INTO "позиция_выгрузки" VALUES ('canteen', 0);
