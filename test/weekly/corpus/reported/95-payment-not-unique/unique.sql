ALTER TABLE top_ups ADD UNIQUE (payment);
