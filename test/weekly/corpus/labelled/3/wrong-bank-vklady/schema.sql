CREATE TABLE vklady (nomer serial PRIMARY KEY, zayavlenie text NOT NULL UNIQUE, klient text NOT NULL, summa numeric(14,2) NOT NULL, data_okonchaniya date NOT NULL);
CREATE TABLE ochered (id serial PRIMARY KEY, uid uuid NOT NULL DEFAULT gen_random_uuid(), telo jsonb NOT NULL, status smallint NOT NULL DEFAULT 0, popytki int NOT NULL DEFAULT 0, vzyato timestamptz);
