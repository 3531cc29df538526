-- status: 0 zhdet, 2 oplachen
CREATE TABLE oplaty (id serial PRIMARY KEY, nomer_zakaza text NOT NULL UNIQUE, karta text NOT NULL, summa int NOT NULL, status smallint NOT NULL DEFAULT 0,
  popytok int NOT NULL DEFAULT 0, oshibka text, sled_popytka timestamptz NOT NULL DEFAULT now(), data_oplaty timestamptz);
