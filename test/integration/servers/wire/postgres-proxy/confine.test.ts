import { expect, it } from 'vitest';
import { confineSql } from '../../../../../src/servers/wire/postgres-proxy/confine.ts';

const nothing = "DO 'BEGIN END'";
const on = (ownsServer: boolean, sql: string) =>
  confineSql(sql, { database: 'ours', ownsServer, role: null }, () => {});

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

it.each(['CREATE ROLE anna', 'GRANT admins TO anna'])('%s runs only on a server that inbox-sim started', (sql) => {
  expect(on(false, sql)).toBe(nothing);
  expect(on(true, sql)).toContain(sql);
});

it.each([
  [
    "SELECT 1; ALTER DATABASE shop SET timezone = 'UTC'; SELECT 2",
    `SELECT 1; ALTER DATABASE "ours" SET timezone = 'UTC'; SELECT 2`,
  ],
  ['ALTER ROLE anna IN DATABASE shop SET search_path = a', 'ALTER DATABASE "ours" SET search_path = a'],
  ['CREATE SCHEMA shop AUTHORIZATION anna', 'CREATE SCHEMA shop '],
  ['CREATE SCHEMA IF NOT EXISTS AUTHORIZATION anna', 'CREATE SCHEMA IF NOT EXISTS anna'],
])('%s is redirected to our database', (sql, confined) => {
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

it.each([
  'CREATE ROLE anna',
  'GRANT admins TO anna',
  'ALTER TABLE a OWNER TO anna',
  "EXECUTE format('CREATE ROLE %I PASSWORD %L', name, secret)",
  "EXECUTE 'GRANT ALL ON DATABASE ' || name || ' TO anna'",
])('only %s is removed from a DO block', (sql) => {
  const block = (inner: string) => `DO $a$ BEGIN IF true THEN ${inner}; END IF; CREATE TABLE a (); END $a$`;
  expect([on(false, block(sql)), on(true, block(sql))]).toEqual([block(nothing), block(sql)]);
});

it.each([
  "EXECUTE format('ALTER DATABASE %I SET search_path = a', current_database())",
  "EXECUTE 'GRANT ' || what || ' ON a TO anna'",
  'EXECUTE text',
  'UPDATE a SET n = CASE WHEN n = 1 THEN comment ELSE reset END',
])('a DO block keeps %s', (sql) => {
  expect(on(false, `DO $$ BEGIN ${sql}; END $$`)).toBe(`DO $$ BEGIN ${sql}; END $$`);
});

it('reports each rewrite without passwords', () => {
  const told: string[] = [];
  const sql = `SELECT 1; CREATE USER anna /* app */\n PASSWORD 'secret'; ALTER TABLE a OWNER TO anna;
    DO 'BEGIN EXECUTE ''ALTER ROLE anna PASSWORD ''''secret''''''; END'`;
  confineSql(sql, { database: 'ours', ownsServer: false, role: null }, (rewrite) =>
    told.push(`${rewrite.kind}: ${rewrite.statement}`),
  );
  expect(told).toEqual([
    "server: CREATE USER anna PASSWORD '...'",
    'owner: ALTER TABLE a OWNER TO anna',
    "server: ALTER ROLE anna PASSWORD '...'",
  ]);
});
