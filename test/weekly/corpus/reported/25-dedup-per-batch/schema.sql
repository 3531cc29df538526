CREATE TABLE page_views (page text PRIMARY KEY, views int NOT NULL);
CREATE TABLE open_batch (event_id text PRIMARY KEY, page text NOT NULL);
CREATE TABLE inbox (event_id text PRIMARY KEY);
