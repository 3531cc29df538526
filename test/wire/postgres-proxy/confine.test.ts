import { expect, it } from 'vitest';
import { confine } from '../../../src/wire/postgres-proxy/confine.js';

const nothing = "DO 'BEGIN END'";
const on = (ownsServer: boolean, sql: string) => confine(sql, { database: 'ours', ownsServer });

it.each([
  'CREATE DATABASE shop',
  '/* first */ drop database if exists shop with (force)',
  'ALTER DATABASE shop RENAME TO other',
  'ALTER DATABASE shop SET TABLESPACE fast',
  "ALTER SYSTEM SET wal_level = 'logical'",
  "ALTER USER postgres PASSWORD 'a'",
  'DROP ROLE anna',
  'DROP OWNED BY anna',
  'GRANT ALL PRIVILEGES ON DATABASE shop TO anna',
  "COMMENT ON DATABASE shop IS 'a'",
  'ALTER TABLE public.items OWNER TO anna',
  'ALTER FUNCTION f(int, int) OWNER TO anna',
])('%s does nothing on any server', (sql) => {
  expect([on(false, sql), on(true, sql)].map((text) => text.replace('/* first */ ', ''))).toEqual([nothing, nothing]);
});

it.each(['CREATE ROLE anna', 'GRANT admins TO anna', "DO 'BEGIN CREATE USER anna; END'"])(
  '%s is run only on a server of our own',
  (sql) => {
    expect(on(false, sql)).toBe(nothing);
    expect(on(true, sql)).toContain(sql);
  },
);

it.each([
  [
    "SELECT 1; ALTER DATABASE shop SET timezone = 'UTC'; SELECT 2",
    `SELECT 1; ALTER DATABASE "ours" SET timezone = 'UTC'; SELECT 2`,
  ],
  ['ALTER ROLE anna IN DATABASE shop SET search_path = a', 'ALTER DATABASE "ours" SET search_path = a'],
  ['CREATE SCHEMA shop AUTHORIZATION anna', 'CREATE SCHEMA shop '],
  ['CREATE SCHEMA IF NOT EXISTS AUTHORIZATION anna', 'CREATE SCHEMA IF NOT EXISTS anna'],
])('%s is led to our database', (sql, confined) => {
  expect(on(false, sql)).toBe(confined);
});

it.each([
  "INSERT INTO notes VALUES ('a; DROP DATABASE shop') -- CREATE ROLE anna",
  'CREATE TABLE "user" (role text, database text)',
  'ALTER TABLE cars RENAME COLUMN owner TO driver',
  'ALTER TABLE cars RENAME owner TO driver',
  'ALTER TABLE cars RENAME CONSTRAINT owner TO driver',
  'ALTER TYPE car RENAME ATTRIBUTE owner TO driver',
  'CREATE USER MAPPING FOR anna SERVER other',
  'DO $$ BEGIN /* create user table */ CREATE TABLE users (); END $$',
  "DO $$ BEGIN CREATE TYPE action AS ENUM ('create user now'); END $$",
])('%s is left alone', (sql) => {
  expect(on(false, sql)).toBe(sql);
});
