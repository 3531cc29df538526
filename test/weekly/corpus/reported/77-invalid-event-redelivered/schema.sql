CREATE TABLE blocks (event_id text PRIMARY KEY, node text NOT NULL, slot bigint NOT NULL, root text NOT NULL);
