CREATE TABLE invoices (id text PRIMARY KEY, customer text NOT NULL, amount int NOT NULL);
