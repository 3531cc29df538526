CREATE TABLE mails (id text PRIMARY KEY, recipient text NOT NULL, subject text NOT NULL);
CREATE TABLE mail_outbox (id text PRIMARY KEY REFERENCES mails, send_at timestamptz, sent_at timestamptz);
