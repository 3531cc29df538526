CREATE TABLE "счета" ("номер" text PRIMARY KEY, "остаток" numeric(14,2) NOT NULL, "последний_номер_пп" int NOT NULL);
INSERT INTO "счета" VALUES ('40702810001', 100000, 340);
CREATE TABLE "платёжные_поручения" ("уид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "заявка" text NOT NULL UNIQUE, "номер_документа" text NOT NULL, "счёт" text NOT NULL REFERENCES "счета",
  "получатель" text NOT NULL, "сумма" numeric(14,2) NOT NULL, "статус" text NOT NULL DEFAULT 'принято', "повторить_после" timestamptz NOT NULL DEFAULT now(), "исполнено" timestamptz);
CREATE TABLE "журнал_обмена" ("ид" bigserial PRIMARY KEY, "поручение" uuid NOT NULL, "успех" boolean NOT NULL, "текст_ошибки" text, "длительность_мс" int NOT NULL, "время" timestamptz NOT NULL DEFAULT now());
