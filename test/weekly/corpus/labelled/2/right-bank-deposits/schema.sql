CREATE TABLE numeratory (vid text PRIMARY KEY, posl_nomer int NOT NULL);
INSERT INTO numeratory VALUES ('vklad', 4700);
CREATE TABLE dogovory (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), zayavka text NOT NULL UNIQUE, nomer_dog text NOT NULL UNIQUE, klient text NOT NULL,
  summa numeric(14,2) NOT NULL, stavka numeric(4,2) NOT NULL, data_otkr date NOT NULL DEFAULT current_date, data_okonch date NOT NULL);
CREATE TABLE audit_deystviy (id serial PRIMARY KEY, obekt uuid NOT NULL, deystvie text NOT NULL, id_zaprosa uuid NOT NULL, kogda timestamptz DEFAULT now());
CREATE TABLE ochered_otpravki (id bigserial PRIMARY KEY, klyuch text NOT NULL, soobshchenie jsonb NOT NULL, otpravleno boolean NOT NULL DEFAULT false,
  vladelets text, arenda_do timestamptz, nomer_zakhvata int NOT NULL DEFAULT 0);
