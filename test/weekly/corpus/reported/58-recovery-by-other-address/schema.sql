CREATE TABLE queue (id text PRIMARY KEY, tenant text NOT NULL, month text NOT NULL);
CREATE TABLE inbox (
  id text PRIMARY KEY,
  tenant text NOT NULL,
  month text NOT NULL,
  address text NOT NULL,
  owned_until timestamptz,
  handled_at timestamptz
);
CREATE TABLE exports (tenant text NOT NULL, month text NOT NULL);
