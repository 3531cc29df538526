CREATE TABLE recordings (session text PRIMARY KEY, actions text[] NOT NULL);
CREATE TABLE inbox (subscriber text, event_id text, PRIMARY KEY (subscriber, event_id));
