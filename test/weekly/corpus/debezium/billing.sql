CREATE TABLE inbox (event_id uuid PRIMARY KEY);
CREATE TABLE debts (customer text PRIMARY KEY, amount int NOT NULL);
