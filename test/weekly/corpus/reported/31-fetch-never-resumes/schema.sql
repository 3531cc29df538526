CREATE TABLE parcels (id text PRIMARY KEY, route text[] NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
