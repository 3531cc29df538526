import { expect, test } from 'vitest';
import { SchemaMap, SchemaRegistry } from '../../../../../src/servers/postgres/schemas/schema-map.ts';
import { SessionSql } from '../../../../../src/servers/postgres/schemas/session-sql.ts';

const definition = 'CREATE SCHEMA b; CREATE TABLE b.b (id int); CREATE TABLE b.t (t int); CREATE TYPE b.e AS ()';
const own = new SchemaMap('d', definition, new SchemaRegistry(['shared'], (name) => `x_${name}`));
const sessionSql = new SessionSql({ own, readable: [] });

// Angle brackets mark the names that are schemas.
test.each([
  "SELECT b.id, b.*, 'b.b' FROM <b>.b",
  'SELECT b.t, <b>.b.id, <b>.f(b.t), NULL::<b>.e FROM <b>.b, <b>.t WHERE b.t IS DISTINCT FROM b.t',
  'SELECT extract(day FROM b.t), (SELECT 1 FROM <b>.t) FROM <b>.t b JOIN <b>.t c ON b.t = 1, <b>.b d ORDER BY b.t',
  'UPDATE <b>.t b SET t = b.t FROM <b>.b c RETURNING b.t',
  'INSERT INTO <b>.t AS b VALUES (1) ON CONFLICT (t) DO UPDATE SET t = b.t',
  'DELETE FROM <b>.t b USING <b>.b c WHERE b.t = 1',
  'SELECT d.t FROM <public>.u d',
  'COMMENT ON COLUMN b.id IS NULL',
  'CREATE TABLE <"public">."T" (public bool, s <public>.state)',
  'ALTER SEQUENCE <public>.s OWNED BY <public>.t.id',
  "ALTER TABLE ONLY t ALTER id SET DEFAULT nextval('<public>.s'::regclass)",
  `SELECT "nextval"('<"public">."s"'::"regclass"), pg_catalog.setval('<public>.s', 1, false)`,
  "SELECT 'public.eu'::region, unaccent('public.eu'), to_tsvector('<public>.c', 'public.eu')",
  "DO 'BEGIN PERFORM ''public.t'', nextval(''<public>.s'') FROM <public>.t; END'",
  "DO $$ DECLARE q text := 'TABLE <public>.t'; BEGIN EXECUTE q USING 'public.t'; END $$",
  "DO $$ BEGIN EXECUTE 'SELECT ' || quote_literal('b.t') || ' FROM <b>.' || quote_ident('b.t'); END $$",
  "INSERT INTO <public>.t VALUES ('public.s') -- public.t",
  "SELECT FROM audit WHERE table_schema = 'public'",
])('replaces the schemas in %s', (marked) => {
  const expected = marked.replaceAll('<b>', '"x_b"').replace(/<"?public"?>/g, '"x_d"');
  expect(sessionSql.rewrite(marked.replace(/[<>]/g, '')).text).toBe(expected);
});
