CREATE TABLE scheta (nomer text PRIMARY KEY, ostatok numeric(14,2) NOT NULL, versiya int NOT NULL DEFAULT 1, izmenen timestamptz);
CREATE TABLE perevody (guid uuid PRIMARY KEY, klyuch_zaprosa text NOT NULL UNIQUE, schet_s text NOT NULL, schet_na text NOT NULL, summa numeric(14,2) NOT NULL, sozdan timestamptz NOT NULL DEFAULT now());
CREATE TABLE k_otpravke (nomer bigserial PRIMARY KEY, telo jsonb NOT NULL);
INSERT INTO scheta (nomer, ostatok) VALUES ('40817-01', 10000), ('40817-02', 2500);
