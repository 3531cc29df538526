CREATE TABLE cards (id text PRIMARY KEY, holder text NOT NULL, wallet_session text NOT NULL, status smallint NOT NULL DEFAULT 1, lock_version int NOT NULL DEFAULT 0, updated_at timestamptz);
CREATE TABLE audit_log (id bigserial PRIMARY KEY, entity text NOT NULL, entity_id text NOT NULL, action text NOT NULL, details jsonb, at timestamptz NOT NULL DEFAULT now());
INSERT INTO cards (id, holder, wallet_session) VALUES ('card-1', 'Ada Moss', 'ws-4410'), ('card-2', 'Leo Park', 'ws-5873');
