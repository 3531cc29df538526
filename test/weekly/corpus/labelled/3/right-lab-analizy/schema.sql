CREATE TABLE "результаты" ("штрихкод" text PRIMARY KEY, "показатель" text NOT NULL, "значение" numeric NOT NULL, "отклонение" boolean NOT NULL, "получен" timestamptz NOT NULL DEFAULT now());
CREATE TABLE "лента" ("позиция" bigserial PRIMARY KEY, "событие" uuid NOT NULL DEFAULT gen_random_uuid(), "данные" jsonb NOT NULL);
CREATE TABLE "курсоры" ("получатель" text PRIMARY KEY, "позиция" bigint NOT NULL, "обновлён" timestamptz);
INSERT INTO "курсоры" VALUES ('мис', 0, NULL);
