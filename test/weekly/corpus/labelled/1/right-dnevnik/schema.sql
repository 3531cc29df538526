CREATE TABLE "Оценки" ("Ученик" text, "Урок" text, "Балл" int NOT NULL, "Редакция" int NOT NULL, "ДатаИзменения" timestamptz NOT NULL DEFAULT now(), PRIMARY KEY ("Ученик", "Урок"));
CREATE TABLE "ИсторияОценок" ("Ссылка" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "Ученик" text NOT NULL, "Урок" text NOT NULL, "Редакция" int NOT NULL, "Балл" int NOT NULL, "Автор" text NOT NULL,
  "Период" timestamptz NOT NULL DEFAULT now(), UNIQUE ("Ученик", "Урок", "Редакция"));
