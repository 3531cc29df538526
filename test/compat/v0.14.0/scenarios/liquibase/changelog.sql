--liquibase formatted sql
--changeset shop:1
CREATE TYPE status AS ENUM ('new');
--changeset shop:2
ALTER TYPE status ADD VALUE 'paid';
--changeset shop:3
CREATE TABLE orders (id int PRIMARY KEY, status status DEFAULT 'paid');
--changeset shop:4 dbms:h2
DROP TABLE orders;
