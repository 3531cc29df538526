CREATE TABLE "принятые_сообщения" ("ид" text PRIMARY KEY, "принято" timestamptz NOT NULL DEFAULT now());
CREATE TABLE "токены" ("значение" uuid PRIMARY KEY, "владелец" text NOT NULL, "номинал" int NOT NULL, "статус" smallint NOT NULL DEFAULT 1, "годен_до" timestamptz NOT NULL);
