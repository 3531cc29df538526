CREATE TABLE "остатки" ("артикул" text PRIMARY KEY, "доступно" int NOT NULL, "в_резерве" int NOT NULL DEFAULT 0, "изменено" timestamptz);
INSERT INTO "остатки" VALUES ('ЧАЙНИК', 20);
CREATE TABLE "резервы" ("код" serial PRIMARY KEY, "заказ" text NOT NULL, "артикул" text NOT NULL, "количество" int NOT NULL, "действует_до" timestamptz NOT NULL DEFAULT now() + interval '3 days', UNIQUE ("заказ", "артикул"));
CREATE TABLE "исходящие" ("ид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "ключ" text NOT NULL, "тело" jsonb NOT NULL, "состояние" text NOT NULL DEFAULT 'новое',
  "захвачено_до" timestamptz, "обработчик" text, "число_попыток" int NOT NULL DEFAULT 0, "последняя_ошибка" text, "создано" timestamptz NOT NULL DEFAULT now());
