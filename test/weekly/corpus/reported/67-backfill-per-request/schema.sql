CREATE TABLE links (mailbox text PRIMARY KEY, owner text NOT NULL);
CREATE TABLE link_history (mailbox text NOT NULL, action text NOT NULL);
CREATE TABLE backfills (id bigserial PRIMARY KEY, mailbox text NOT NULL, status text NOT NULL DEFAULT 'new');
CREATE TABLE imports (mailbox text NOT NULL);
