CREATE TABLE vozvraty (id serial PRIMARY KEY, nomer_zayavki text NOT NULL UNIQUE, pokupatel text NOT NULL, tovar text NOT NULL, summa int NOT NULL, sozdan timestamptz NOT NULL DEFAULT now());
CREATE TABLE ochered_otpravki (id bigserial PRIMARY KEY, klyuch text NOT NULL, telo jsonb NOT NULL, sozdano timestamptz NOT NULL DEFAULT now());
