CREATE TABLE vhodyashchie (npp bigserial PRIMARY KEY, id_soobshcheniya text NOT NULL UNIQUE, dannye jsonb NOT NULL, kol_dostavok int NOT NULL DEFAULT 1, obrabotano smallint NOT NULL DEFAULT 0, polucheno timestamptz NOT NULL DEFAULT now(), data_obrabotki timestamptz);
CREATE TABLE licevye_scheta (uchenik text PRIMARY KEY, balans numeric(10,2) NOT NULL);
CREATE TABLE spisaniya (id serial PRIMARY KEY, uchenik text NOT NULL, menyu text NOT NULL, summa numeric(10,2) NOT NULL, balans_posle numeric(10,2) NOT NULL, data_spisaniya date NOT NULL DEFAULT current_date);
INSERT INTO licevye_scheta VALUES ('petrov-5b', 900);
