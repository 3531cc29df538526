CREATE TABLE parcels (id text PRIMARY KEY, status text NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
