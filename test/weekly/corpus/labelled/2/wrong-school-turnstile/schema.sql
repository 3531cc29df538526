CREATE TABLE ucheniki (kod text PRIMARY KEY, klass text NOT NULL, v_shkole boolean NOT NULL DEFAULT false, izmeneno timestamptz);
INSERT INTO ucheniki (kod, klass) VALUES ('u-15', '5A'), ('u-27', '7B');
CREATE TABLE obrabotannye (id_soobshcheniya text PRIMARY KEY, kogda timestamptz DEFAULT now());
-- the attendance report for parents is built from this table
CREATE TABLE zhurnal_log (id bigserial PRIMARY KEY, uchenik text NOT NULL, sobytie text NOT NULL, vremya timestamptz NOT NULL, zapisano timestamptz DEFAULT now());
