import { expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

/** The subject of each warning about a difference from the user's server. */
function listWarnings(schema: string, sql: string, where: 'alone' | 'with another' | 'on a server'): string[] {
  const databases = { shop: { schema }, ...(where === 'with another' && { other: { schema: 'history' } }) };
  const scenario = { id: 'x', databases, actors: { A: { database: 'shop' } }, steps: [{ A: sql }] };
  const loaded = loadScenario(JSON.stringify(scenario), undefined, where === 'on a server');
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.warnings.flatMap(({ code, args }) => {
    if (code === 'server-difference') return args.word;
    return code === 'ignored-role' ? `${args.what} ${args.name}` : [];
  });
}

const table = 'CREATE TABLE t (id int);';
const twoSchemas = `${table} CREATE SCHEMA mq;`;
const block = (body: string) => `${table} DO $$ BEGIN ${body}; END $$`;

test.each([
  [table, 'SELECT current_schema()', ['current_schema']],
  [table, 'SHOW search_path', ['search_path']],
  [table, "SELECT count(*) FROM pg_class WHERE relname = 't'", ['pg_class']],
  [table, "SELECT to_regclass('public.' || 't')", ['to_regclass']],
  [twoSchemas, "SELECT 't'::regclass::text", ['regclass']],
  [block('INSERT INTO t SELECT length(schemaname) FROM pg_tables'), 'TABLE t', ['schemaname']],
  [block("EXECUTE format('SELECT %L', TG_TABLE_SCHEMA)"), 'TABLE t', ['tg_table_schema']],
  [block("PERFORM FROM pg_tables WHERE tablename = 't' AND schemaname || '' = 'public'"), 'TABLE t', ['schemaname']],
  ['CREATE TABLE pg_trx_outbox (event_schema text)', 'SELECT event_schema FROM pg_trx_outbox', []],
  ['CREATE TABLE pg_trx_outbox (id oid)', "SELECT FROM pg_trx_outbox JOIN pg_class ON relname = 't'", ['pg_class']],
  [table, 'SELECT relation::regclass FROM pg_locks', []],
  [twoSchemas, "SELECT nextval('s'::regclass), to_regclass('t') IS NULL", []],
  [block("PERFORM FROM pg_tables WHERE schemaname IN ('public') OR schemaname = current_schema()"), 'TABLE t', []],
  [block("EXECUTE format('TABLE %I.t', TG_TABLE_SCHEMA)"), 'TABLE t', []],
])('with renamed schemas, %j and %j warn of %j', (schema, sql, words) => {
  const places = ['alone', 'with another', 'on a server'] as const;
  expect(places.map((where) => listWarnings(schema, sql, where))).toEqual([[], words, words]);
});

test.each([
  ['SELECT current_database()', ['current_database']],
  ["SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname NOT IN ('a', 'b')", ['pg_namespace']],
  ['SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()', []],
])('with one database, %j warns of %j', (sql, words) => {
  expect(listWarnings(table, sql, 'alone')).toEqual(words);
});

const secured = `${table} ALTER TABLE t ENABLE ROW LEVEL SECURITY;`;
const forced = `${secured} ALTER TABLE t FORCE ROW LEVEL SECURITY;`;
const definer = `${forced} CREATE POLICY p ON t USING (id = 1);
  CREATE FUNCTION f() RETURNS bigint LANGUAGE sql SECURITY DEFINER AS 'SELECT count(*) FROM t';`;

test.each([
  [
    `${forced} CREATE POLICY p ON t TO app USING (true); CREATE POLICY q ON t TO app USING (true)`,
    'TABLE t',
    ['policy p'],
  ],
  [`${secured} CREATE POLICY p ON t USING (id = 1); GRANT SELECT ON t TO app`, 'TABLE t', ['policy p']],
  [`${definer} ALTER FUNCTION f() OWNER TO postgres`, 'SELECT f()', ['definer f']],
  ['CREATE TABLE t (author text DEFAULT current_user)', 'TABLE t', ['current-user current_user']],
  [`${table} ALTER ROLE a SET search_path = mq; ALTER ROLE b SET search_path = public`, 'TABLE t', ['path b']],
  [`${forced} CREATE POLICY p ON t TO app USING (true)`, 'SELECT 1', []],
  [`${forced} CREATE POLICY p ON t TO app USING (true); ALTER TABLE t OWNER TO app`, 'TABLE t', []],
  [`${secured} CREATE POLICY p ON t USING (id = 1)`, 'TABLE t', []],
  [definer, 'SELECT f()', []],
  [`${table} ALTER TABLE t OWNER TO current_user`, 'TABLE t', []],
])('for roles, %j and %j warn of %j', (schema, sql, warnings) => {
  expect(listWarnings(schema, sql, 'alone')).toEqual(warnings);
});
