CREATE TABLE jobs (id text PRIMARY KEY, device text NOT NULL, ports int NOT NULL, done_at timestamptz);
CREATE TABLE inventory (device text NOT NULL, ports int NOT NULL);
