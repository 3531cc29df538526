CREATE TABLE "активации" ("карта" text PRIMARY KEY, "почта" text NOT NULL, "токен" uuid NOT NULL, "годен_до" timestamptz NOT NULL, "письмо_ушло" boolean NOT NULL DEFAULT false);
