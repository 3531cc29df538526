CREATE TABLE obrabotannye (klyuch text PRIMARY KEY, vremya timestamptz NOT NULL DEFAULT now());
CREATE TABLE preparaty (kod text PRIMARY KEY, ostatok int NOT NULL, versiya int NOT NULL DEFAULT 1);
CREATE TABLE zhurnal_operaciy (id bigserial PRIMARY KEY, osnovanie text NOT NULL UNIQUE, polzovatel text NOT NULL, soobshchenie text NOT NULL, vremya timestamptz NOT NULL DEFAULT now());
INSERT INTO preparaty (kod, ostatok) VALUES ('PKU-07', 30);
