-- Spring Modulith creates event_publication.
CREATE TABLE orders (id text PRIMARY KEY, customer text NOT NULL, total bigint NOT NULL);
