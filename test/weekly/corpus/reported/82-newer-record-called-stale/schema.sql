CREATE TABLE page_views (event_id text PRIMARY KEY, visitor text NOT NULL, page text NOT NULL);
CREATE TABLE positions (partition int PRIMARY KEY, next_offset bigint NOT NULL);
