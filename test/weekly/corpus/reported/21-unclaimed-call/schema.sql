CREATE TABLE articles (id text PRIMARY KEY, title text NOT NULL, drafted boolean NOT NULL DEFAULT false);
CREATE TABLE outbox (
  id text PRIMARY KEY REFERENCES articles,
  created_at timestamptz NOT NULL DEFAULT now(),
  sent_at timestamptz
);
