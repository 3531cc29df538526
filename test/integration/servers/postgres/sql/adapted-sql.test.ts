import { expect, test } from 'vitest';
import { adaptDefinition } from '../../../../../src/servers/postgres/sql/adapted-sql.ts';

/** The adapted definition, with runs of spaces collapsed. No position may have moved. */
function left(sql: string): string {
  const adapted = adaptDefinition(sql);
  expect(adapted).toHaveLength(sql.length);
  expect(adapted.split('\n')).toHaveLength(sql.split('\n').length);
  return adapted.replace(/\s+/g, ' ').trim();
}

test.each([
  ["SELECT pg_catalog.set_config('search_path', '', false);", ';'],
  ['\\restrict dMiF3k\nCREATE TABLE t ()\n\\unrestrict dMiF3k', 'CREATE TABLE t ()'],
  ['CREATE DATABASE shop;\n\\connect shop', ';'],
  ['ALTER TABLE public.t OWNER TO postgres', ''],
  ['ALTER FUNCTION public.f(a int, b int) OWNER TO "my app"', ''],
  ['GRANT SELECT ON TABLE public.t TO app', ''],
  ['REVOKE USAGE ON SCHEMA public FROM PUBLIC', ''],
  ['ALTER DEFAULT PRIVILEGES FOR ROLE a GRANT SELECT ON TABLES TO b', ''],
  ['ALTER ROLE app SET search_path = app', ''],
  ['CREATE EXTENSION IF NOT EXISTS plpgsql WITH SCHEMA pg_catalog', ''],
  ["COMMENT ON EXTENSION plpgsql IS 'PL/pgSQL procedural language'", ''],
  ["DO 'BEGIN CREATE ROLE a PASSWORD ''b''; END'", "DO 'BEGIN END'"],
  ["DO $$ BEGIN EXECUTE 'ALTER TABLE ' || t || ' OWNER TO app'; END $$", 'DO $$ BEGIN END $$'],
])('%s is reduced to what a scenario needs', (sql, expected) => {
  expect(left(sql)).toBe(expected);
});

test.each([
  'SET client_min_messages = warning',
  'GRANT SELECT ON t TO PUBLIC',
  'CREATE SCHEMA b; SET search_path TO b; CREATE TABLE b.t (s public.state)',
  'ALTER TABLE t RENAME COLUMN owner TO author',
  'ALTER TABLE t ADD a int, OWNER TO app',
  "ALTER ROLE app SET lock_timeout = '1s'",
  'CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public',
  "DO $$ BEGIN EXECUTE 'GRANT ALL ON t TO a; DELETE FROM t'; RAISE 'CREATE ROLE a'; END $$",
])('%s is unchanged', (sql) => {
  expect(left(sql)).toBe(sql);
});
