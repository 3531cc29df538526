CREATE TABLE "направления" ("ид" serial PRIMARY KEY, "номер" text NOT NULL UNIQUE, "пациент" text NOT NULL, "исследование" text NOT NULL, "действует_до" date NOT NULL DEFAULT current_date + 30);
-- состояние: 0 новое, 1 взято, 2 отправлено
CREATE TABLE "очередь_обмена" ("ид" uuid PRIMARY KEY DEFAULT gen_random_uuid(), "пакет" jsonb NOT NULL, "состояние" smallint NOT NULL DEFAULT 0, "попыток" int NOT NULL DEFAULT 0, "создано" timestamptz DEFAULT now());
