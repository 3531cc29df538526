import { expect, test } from 'vitest';
import { adaptDefinition, withoutPublic } from '../../../../src/servers/postgres/sql/adapted-sql.js';

/** The adapted definition, with runs of spaces collapsed. No position may have moved. */
function left(sql: string): string {
  const adapted = adaptDefinition(sql);
  expect(adapted).toHaveLength(sql.length);
  expect(adapted.split('\n')).toHaveLength(sql.split('\n').length);
  return adapted.replace(/\s+/g, ' ').trim();
}

test.each([
  ["SELECT pg_catalog.set_config('search_path', '', false);", ';'],
  ['SET search_path = public, pg_catalog;', ';'],
  ['SET search_path TO billing', 'SET search_path TO billing'],
  ['SET client_min_messages = warning', 'SET client_min_messages = warning'],
  ['\\restrict dMiF3k\nCREATE TABLE t ()\n\\unrestrict dMiF3k', 'CREATE TABLE t ()'],
  ['ALTER TABLE public.t OWNER TO postgres', ''],
  ['ALTER FUNCTION public.f(a int) OWNER TO "my app"', ''],
  ['GRANT SELECT ON TABLE public.t TO app', ''],
  ['GRANT SELECT ON t TO PUBLIC', 'GRANT SELECT ON t TO PUBLIC'],
  ['REVOKE USAGE ON SCHEMA public FROM PUBLIC', ''],
  ['ALTER DEFAULT PRIVILEGES FOR ROLE a GRANT SELECT ON TABLES TO b', ''],
  ['CREATE SCHEMA public', ''],
  ['CREATE SCHEMA billing', ''],
  ['CREATE SCHEMA b CREATE TABLE t ()', 'CREATE SCHEMA b CREATE TABLE t ()'],
  [
    "CREATE SCHEMA b; CREATE TABLE b.b (id int); SELECT b.id, 'b.b' FROM b.b",
    "; CREATE TABLE b (id int); SELECT b.id, 'b.b' FROM b",
  ],
  ['ALTER TABLE t RENAME COLUMN owner TO author', 'ALTER TABLE t RENAME COLUMN owner TO author'],
  ["SELECT pg_notify('a', 'pg_notify(')", "SELECT pg_notify('a', 'pg_notify(')"],
  ["COMMENT ON SCHEMA public IS 'standard public schema'", ''],
  ['CREATE EXTENSION IF NOT EXISTS plpgsql WITH SCHEMA pg_catalog', ''],
  ["COMMENT ON EXTENSION plpgsql IS 'PL/pgSQL procedural language'", ''],
  [
    'CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public',
    'CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA public',
  ],
  ['CREATE TABLE "public"."T" (s public.state)', 'CREATE TABLE "T" (s state)'],
  ['ALTER SEQUENCE public.s OWNED BY public.t.id', 'ALTER SEQUENCE s OWNED BY t.id'],
  [
    "ALTER TABLE ONLY t ALTER id SET DEFAULT nextval('public.s'::regclass)",
    "ALTER TABLE ONLY t ALTER id SET DEFAULT nextval(' s'::regclass)",
  ],
  [`SELECT "nextval"('"public"."s"'::"regclass")`, `SELECT "nextval"(' "s"'::"regclass")`],
  ["SELECT pg_catalog.setval('public.s', 1, false)", "SELECT pg_catalog.setval(' s', 1, false)"],
  ["SELECT 'public.eu'::region", "SELECT 'public.eu'::region"],
  [
    "DO 'BEGIN PERFORM ''public.t'', nextval(''public.s'') FROM public.t; END'",
    "DO 'BEGIN PERFORM ''public.t'', nextval('' s'') FROM t; END'",
  ],
  [
    "DO $$ DECLARE q text := 'TABLE public.t'; BEGIN EXECUTE q; END $$",
    "DO $$ DECLARE q text := 'TABLE t'; BEGIN EXECUTE q; END $$",
  ],
  ["INSERT INTO public.t VALUES ('public.s')", "INSERT INTO t VALUES ('public.s')"],
  [
    "CREATE FUNCTION public.f() RETURNS int LANGUAGE sql SET search_path TO 'public' AS $$ SELECT a FROM public.t $$",
    'CREATE FUNCTION f() RETURNS int LANGUAGE sql AS $$ SELECT a FROM t $$',
  ],
])('%s is reduced to what a scenario needs', (sql, expected) => {
  expect(left(sql)).toBe(expected);
});

test('a statement may name the schema, too', () => {
  expect(withoutPublic("SELECT public.f(1), 'public.t' FROM public.t")).toBe(
    "SELECT        f(1), 'public.t' FROM        t",
  );
});
