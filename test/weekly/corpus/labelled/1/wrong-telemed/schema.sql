-- Pacient vhodit v videokomnatu po token_sessii iz priglasheniya.
CREATE TABLE konsultacii (id serial PRIMARY KEY, nomer_zapisi text NOT NULL UNIQUE, pacient text NOT NULL, vrach text NOT NULL, nachalo timestamptz NOT NULL, token_sessii uuid NOT NULL,
  priglashenie_otpravleno timestamptz, sozdano timestamptz NOT NULL DEFAULT now());
