CREATE TABLE raspisanie (priem text PRIMARY KEY, kabinet int NOT NULL, nachalo timestamp NOT NULL, svobodno boolean NOT NULL DEFAULT true, versiya int NOT NULL DEFAULT 1);
INSERT INTO raspisanie VALUES ('terapevt-0900', 12, '2027-01-15 09:00'), ('lor-1030', 31, '2027-01-15 10:30');
CREATE SEQUENCE nomer_talona START 5001;
CREATE TABLE talony (nomer text PRIMARY KEY DEFAULT 'T-' || nextval('nomer_talona'), priem text NOT NULL UNIQUE REFERENCES raspisanie, polis text NOT NULL,
  guid_sobytiya uuid NOT NULL DEFAULT gen_random_uuid(), vygruzhen boolean NOT NULL DEFAULT false, data_sozdaniya timestamptz NOT NULL DEFAULT now());
CREATE TABLE lichnyy_kabinet (kod serial PRIMARY KEY, guid_sobytiya uuid NOT NULL UNIQUE, polis text NOT NULL, tekst text NOT NULL, data_polucheniya timestamptz NOT NULL DEFAULT now());
