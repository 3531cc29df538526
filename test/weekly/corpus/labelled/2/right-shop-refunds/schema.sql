CREATE TABLE "возвраты" ("заявка" text PRIMARY KEY, "заказ" text NOT NULL, "сумма" int NOT NULL, "ключ_операции" uuid NOT NULL DEFAULT gen_random_uuid(),
  "статус" text NOT NULL DEFAULT 'новый', "число_сбоев" int NOT NULL DEFAULT 0, "текст_ошибки" text, "дата_выполнения" timestamptz);
CREATE TABLE "исходящие" ("ид" bigserial PRIMARY KEY, "ключ" text NOT NULL, "тело" jsonb NOT NULL);
