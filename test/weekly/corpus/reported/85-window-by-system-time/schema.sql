CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE sales_per_minute (shop text, minute timestamptz, amount numeric NOT NULL, PRIMARY KEY (shop, minute));
