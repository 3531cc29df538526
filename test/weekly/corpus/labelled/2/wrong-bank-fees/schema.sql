CREATE TABLE scheta (nomer text PRIMARY KEY, ostatok numeric(14,2) NOT NULL, data_izm timestamptz);
INSERT INTO scheta VALUES ('sch-1', 50000), ('sch-2', 12000);
CREATE TABLE komissii (id_operatsii text PRIMARY KEY, nomer_ordera bigserial, schet text NOT NULL REFERENCES scheta, summa numeric(14,2) NOT NULL, data_prov timestamptz DEFAULT now());
