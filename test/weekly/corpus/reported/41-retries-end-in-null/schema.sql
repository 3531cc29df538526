CREATE TABLE readings (id text PRIMARY KEY, meter text NOT NULL, amount int NOT NULL, unit text NOT NULL);
