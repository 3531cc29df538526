CREATE TABLE priemy (id serial PRIMARY KEY, nomer_talona text NOT NULL UNIQUE, vrach text NOT NULL, vremya timestamptz NOT NULL, sozdan timestamptz DEFAULT now());
-- sostoyanie: 0 ozhidaet, 1 v rabote, 2 otpravleno
CREATE TABLE uvedomleniya (guid uuid PRIMARY KEY DEFAULT gen_random_uuid(), priem_id int NOT NULL REFERENCES priemy, telefon text NOT NULL, tekst text NOT NULL,
  sostoyanie smallint NOT NULL DEFAULT 0, kol_popytok int NOT NULL DEFAULT 0, posl_oshibka text, zanyato_do timestamptz, data_otpravki timestamptz);
