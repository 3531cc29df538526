import { expect, it } from 'vitest';
import { EngineRefusal, type Session } from '../../../src/servers/postgres/database.js';
import type { EngineTraits, ServerOf } from './suite.js';

/** The rows as text, or the error. */
async function ask(session: Session, sql: string): Promise<string> {
  const { answer } = await session.execute(sql);
  if (answer.kind === 'done') return answer.result.rows.join(' | ');
  return answer.kind === 'error' ? `${answer.failure.code} ${answer.failure.message}` : answer.kind;
}

const jobs = 'CREATE SCHEMA mq; CREATE TABLE mq.jobs (id int); INSERT INTO mq.jobs VALUES (1), (2), (3);';
const twins = `CREATE SCHEMA a; CREATE SCHEMA b; CREATE TABLE a.t (id serial); CREATE TABLE b.t (id int);`;
const three = 'CREATE TABLE t (id int); INSERT INTO t VALUES (1), (2), (3);';
const secured = `${three} ALTER TABLE t ENABLE ROW LEVEL SECURITY;`;
const forced = `${secured} ALTER TABLE t FORCE ROW LEVEL SECURITY; ALTER TABLE public.t OWNER TO app;`;
const plpgsql = (body: string, clause = '') =>
  `CREATE FUNCTION f() RETURNS text LANGUAGE plpgsql ${clause} AS $$ DECLARE r text; q text; BEGIN ${body}; RETURN r; END $$;`;

const cases: readonly (readonly [definition: string, query: string, answer: string])[] = [
  [jobs, 'WITH jobs AS (SELECT id FROM mq.jobs LIMIT 1) SELECT count(*) FROM mq.jobs', '3'],
  [jobs, 'SELECT count(*) FROM jobs, d.jobs x, d.mq.jobs y', '27'],
  [jobs, 'SELECT FROM public.jobs', '42P01 relation "public.jobs" does not exist'],
  [jobs, 'SELECT mq.jobs FROM (SELECT max(id) AS jobs FROM mq.jobs) mq JOIN mq.jobs j ON mq.jobs = j.id', '3'],
  [jobs, "SELECT table_name FROM information_schema.tables WHERE table_schema IN ('public', 'mq')", 'jobs'],
  [`${jobs} DROP TABLE IF EXISTS jobs; CREATE TABLE jobs ()`, 'SELECT count(*) FROM mq.jobs', '3'],
  [`${jobs} DELETE FROM jobs WHERE id > 1`, 'TABLE mq.jobs', '1'],
  [`${jobs} DROP SCHEMA mq CASCADE; CREATE SCHEMA mq AUTHORIZATION app`, "SELECT to_regclass('mq.jobs') IS NULL", 't'],
  [`${jobs} ALTER TABLE mq.jobs SET SCHEMA public`, 'SELECT count(*) FROM public.jobs', '3'],
  [`CREATE SCHEMA d; SET search_path = d; ${three} CREATE TABLE public.t ()`, 'SELECT count(*) FROM d.t', '3'],
  [`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${three}`, 'SELECT max(public.t.id) FROM public.t', '3'],
  ['CREATE SCHEMA "Мой; s"; CREATE TABLE "Мой; s".t AS SELECT 1', 'TABLE "Мой; s".t', '1'],
  ['CREATE TABLE public."user" AS VALUES (1), (2)', 'SELECT count(*) FROM public.user', '2'],
  [twins, 'TABLE t', '42P01 relation "t" does not exist'],
  [
    `${twins} INSERT INTO b.t VALUES (7); ${plpgsql('SELECT id INTO r FROM t', 'SET search_path = b')}`,
    'SELECT f()',
    '7',
  ],
  [
    three + plpgsql('SELECT now() INTO r FROM public.t', "SET search_path = ''"),
    'SELECT f()',
    '2026-10-03 09:00:00+00',
  ],
  [
    three + plpgsql("q := 'public.' || 't'; EXECUTE 'TABLE ' || q INTO r; r := r || 'public.t'"),
    'SELECT f()',
    '1public.t',
  ],
  [three + plpgsql("EXECUTE format('SELECT %L FROM public.%I', 'public.t', 't') INTO r"), 'SELECT f()', 'public.t'],
  [three + plpgsql("EXECUTE 'SELECT ''' || 'public.t' || ''' FROM public.t' INTO r"), 'SELECT f()', 'public.t'],
  [
    `DO $$ BEGIN CREATE SCHEMA IF NOT EXISTS mq; EXECUTE format($Q$ CREATE TABLE mq.%I AS SELECT 5 $Q$, 't'); END $$`,
    'TABLE mq.t',
    '5',
  ],
  [
    `CREATE SCHEMA ext; DO $$ BEGIN CREATE EXTENSION citext SCHEMA ext; END $$; CREATE TABLE t AS SELECT 'A'::ext.citext c`,
    "SELECT c OPERATOR(ext.=) 'a' FROM t",
    't',
  ],
  [
    `${three} DO $$ BEGIN IF true THEN CREATE ROLE app; END IF; EXECUTE format('GRANT ALL ON %I TO app', 't'); END $$`,
    "SELECT count(*) FROM pg_roles WHERE rolname = 'app'",
    '0',
  ],
  [
    'CREATE TABLE t (a text);\nCOPY public.t FROM stdin;\nit\'s; public.t\\tя\n\\N\n\\.\nCOPY t FROM stdin;\n\\.\nCOPY t FROM stdin CSV;\r\n"a,b"\r\n\\.\r\n',
    "SELECT coalesce(a, 'null') FROM t",
    "it's; public.t\tя | null | a,b",
  ],
  [plpgsql("IF false THEN PERFORM pg_sleep(1); END IF; r := 'awake'"), 'SELECT f()', 'awake'],
  [`${secured} CREATE POLICY p ON t TO app USING (id = 1)`, 'TABLE t', '1 | 2 | 3'],
  [secured, 'DROP TABLE t', '42501'],
  [forced, 'TABLE t', ''],
  [`${forced} CREATE POLICY p ON t TO x, app USING (id = 1); CREATE POLICY q ON t TO x USING (true)`, 'TABLE t', '1'],
  [`${forced} GRANT staff TO app; CREATE POLICY p ON t TO staff USING (id = 2)`, 'TABLE t', '2'],
  [`${forced} CREATE POLICY p ON t USING (id = 2)`, 'INSERT INTO t VALUES (4)', '42501'],
];

export function describeSchemas(server: ServerOf, { alone, saves }: EngineTraits): void {
  it.each(cases)('after %j, %j gives %j', async (definition, query, expected) => {
    const answer = await ask((await server().createDatabase('d', definition)).session('S'), query);
    // The engines word a denial differently.
    expect(answer.replace(/^42501 .*/, '42501')).toBe(expected);
  });

  it('shows, replicates and restores tables of the same name', async () => {
    const database = await server().createDatabase('d', `${twins} CREATE TABLE t (id int); CREATE TABLE b.u (id int)`);
    const replica = await server().createReplica('r', 'd');
    const saved = saves ? await server().save() : null;
    const insert = async () => (await database.session('S').execute('INSERT INTO a.t DEFAULT VALUES')).changes;
    const changes = [{ table: 'a.t', kind: 'insert', before: null, after: ['1'] }];
    expect(await insert()).toEqual(changes);
    expect(await ask(replica.session('R'), 'TABLE a.t')).toBe('');
    expect(await replica.replay(1)).toEqual([changes]);
    const tables = ['a.t', 'b.t', 't', 'u'].map((table) => ({
      table,
      columns: ['id'],
      rows: table === 'a.t' ? [['1']] : [],
    }));
    expect([await database.tables(), await replica.tables()]).toEqual([tables, tables]);
    if (!saved) return;
    await server().restore(saved);
    expect([await insert(), await database.tables()]).toEqual([changes, tables]);
  });

  it('keeps the schemas of two databases apart, and prefers a database in an invariant', async () => {
    const first = await server().createDatabase('first', `${jobs} CREATE SCHEMA own; CREATE TABLE own.t ()`);
    const second = await server().createDatabase('second', `${jobs} DELETE FROM mq.jobs WHERE id > 2`);
    const third = await server().createDatabase('mq', 'CREATE TABLE jobs AS SELECT 1');
    const count = (session: Session, table = 'mq.jobs') => ask(session, `SELECT count(*) FROM ${table}`);
    const reader = first.session('R', 'all-databases');
    expect([
      await count(first.session('A')),
      await count(second.session('B')),
      await count(third.session('C')),
      await count(reader),
      await count(reader, 'second.jobs'),
      await count(reader, 'first.mq.jobs'),
      await count(second.session('D'), 'own.t'),
    ]).toEqual(['3', '2', '1', '1', '2', '3', '42501 permission denied for schema own']);
  });

  it('shows every row to an invariant, even through a view and a restrictive policy', async () => {
    const policy = "CREATE POLICY p ON t AS RESTRICTIVE USING (id = current_setting('app.id')::int)";
    const database = await server().createDatabase('d', `${forced} ${policy}; CREATE VIEW v AS TABLE t`);
    expect(await ask(database.session('R', 'all-databases'), 'SELECT count(*) FROM t, v')).toBe('9');
    expect(await database.tables()).toEqual([{ table: 't', columns: ['id'], rows: [['1'], ['2'], ['3']] }]);
  });

  it.each([
    ['PERFORM pg_catalog.pg_sleep(1); EXCEPTION WHEN OTHERS THEN NULL', ['refused-sql', 'pg_sleep', 'sleep']],
    ['r := txid_current()', ['refused-sql', 'txid_current', 'transaction-id']],
    ["EXECUTE format('TABLE %I.t', 'public')", ['renamed-schema', 'public']],
  ] as const)('stops when a function runs %s', async (body, [reason, ...details]) => {
    const database = await server().createDatabase('d', three + plpgsql(body));
    await expect(database.session('S').execute('SELECT f()')).rejects.toEqual(
      new EngineRefusal(reason, ['S', ...details]),
    );
    await expect(server().createDatabase('e', `${three} ${plpgsql(body)} SELECT f()`)).rejects.toThrow(details[0]);
  });

  it('creates a schema with a computed name only on a server of its own, and removes it', async () => {
    const definition = `DO $$ BEGIN EXECUTE format('CREATE SCHEMA %I', 'x'); END $$; CREATE TABLE x.t AS SELECT 1 id`;
    const creating = server().createDatabase('d', definition);
    if (alone) expect(await (await creating).tables()).toEqual([{ table: 't', columns: ['id'], rows: [['1']] }]);
    else await expect(creating).rejects.toThrow('whose name is computed');
    await server().reset();
    expect(
      await ask((await server().createDatabase('d', '')).session('S'), "SELECT to_regnamespace('x') IS NULL"),
    ).toBe('t');
  });
}
