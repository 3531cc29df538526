CREATE TABLE vklady (nomer text PRIMARY KEY, ostatok numeric(14,2) NOT NULL, data_izmeneniya timestamptz);
INSERT INTO vklady VALUES ('VK-1', 50000), ('VK-2', 120000);
CREATE TABLE provedennye_operacii (kod_operacii text PRIMARY KEY, vklad text NOT NULL, summa numeric(14,2) NOT NULL, provedena timestamptz NOT NULL DEFAULT now());
