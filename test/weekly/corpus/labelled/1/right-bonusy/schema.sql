CREATE TABLE vhodyashchie (id bigserial PRIMARY KEY, nomer_cheka text NOT NULL UNIQUE, dannye jsonb NOT NULL, razdel int NOT NULL, smeshchenie bigint NOT NULL, obrabotano timestamptz,
  kol_popytok int NOT NULL DEFAULT 0, sled_popytka timestamptz NOT NULL DEFAULT now(), tekst_oshibki text);
CREATE TABLE karty (karta text PRIMARY KEY, bally int NOT NULL, data_izm timestamptz NOT NULL DEFAULT now());
CREATE TABLE nachisleniya (id serial PRIMARY KEY, osnovanie bigint NOT NULL REFERENCES vhodyashchie, karta text NOT NULL, bally int NOT NULL, sgorayut date NOT NULL DEFAULT current_date + 180);
CREATE TABLE zapuski_zadaniy (zadanie text PRIMARY KEY, posledniy_start timestamptz NOT NULL, uzel text NOT NULL);
