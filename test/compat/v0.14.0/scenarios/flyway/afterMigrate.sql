INSERT INTO accounts VALUES ('anna');
