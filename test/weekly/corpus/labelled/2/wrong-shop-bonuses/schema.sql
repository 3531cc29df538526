CREATE TABLE "чеки" ("номер" text PRIMARY KEY, "покупатель" text NOT NULL, "сумма" int NOT NULL, "загружен" timestamptz DEFAULT now());
CREATE TABLE "к_отправке" ("ид" bigserial PRIMARY KEY, "получатель" text NOT NULL, "данные" jsonb NOT NULL, "отправлено_в" timestamptz);
