import { expect, it } from 'vitest';
import { type Session, UnsupportedError } from '../../../../src/servers/postgres/database.ts';
import type { EngineTraits, ServerOf } from './suite.ts';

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

const overloads = `${jobs} CREATE FUNCTION fee(numeric) RETURNS text RETURN 'new';
  CREATE FUNCTION mq.fee(int) RETURNS text RETURN 'old';`;
const namesake = 'CREATE TABLE d AS SELECT 1 AS n; CREATE SCHEMA x; CREATE TABLE x.n AS SELECT 7 AS id;';
const dumpHeader = "SELECT pg_catalog.set_config('search_path', '', false);";
const firstUuid = 'c4ca4238-a0b9-4382-8dcc-509a6f75849b';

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
  [three + plpgsql('SELECT count(*) INTO r FROM t, d.t u', 'SET search_path = d'), 'SELECT f()', '9'],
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
  // A table is named like the database, and its column like another table.
  [namesake, 'SELECT g FROM d, generate_series(1, d.n) g', '1'],
  [namesake, 'SELECT g FROM d JOIN LATERAL pg_catalog.unnest(ARRAY[0 + (d.n)]) g ON true', '1'],
  [namesake, 'SELECT g FROM d, ROWS FROM (abs(d.n), abs(d.n)) r (g, h)', '1'],
  [namesake, "SELECT g FROM d, substring('ab' FROM d.n) g", 'ab'],
  [namesake, 'SELECT count(*) FROM d, abs(d.n) g, (x.n a CROSS JOIN x.n b), abs((SELECT id FROM x.n)) h', '1'],
  [namesake, 'SELECT count(*) OVER w FROM d WINDOW w AS (PARTITION BY d.n)', '1'],
  [namesake, 'SELECT (SELECT id FROM x.n LIMIT d.n) FROM d', '7'],
  [namesake, 'DELETE FROM x.n USING d, abs(d.n) g RETURNING g', '1'],
  [namesake, 'MERGE INTO d USING x.n s ON d.n < s.id WHEN MATCHED AND d.n = 1 THEN DELETE', ''],
  [`${namesake} CREATE POLICY p ON d USING (d.n = 1)`, 'TABLE d', '1'],
  [namesake, 'SELECT count(*) FROM d, abs(d.n) g, (d.n a CROSS JOIN ONLY (d.n) b)', '1'],
  // Strings that may be data.
  [three + plpgsql("EXECUTE format('SELECT %L FROM %s', 'public.t', 'd.t') INTO r"), 'SELECT f()', 'public.t'],
  [three + plpgsql("EXECUTE format('SELECT ''%s''', 'd.t') INTO r"), 'SELECT f()', 'd.t'],
  [three + plpgsql("q := 'd.t'; EXECUTE 'SELECT ''' || q || '''' INTO r"), 'SELECT f()', 'd.t'],
  [three + plpgsql("q := 'SELECT 1 -- d.t'; EXECUTE q || length('d.t'); r := q"), 'SELECT f()', 'SELECT 1 -- d.t'],
  [
    "CREATE TABLE u (schemaname text); INSERT INTO u VALUES ('public')",
    "SELECT count(*) FROM u, pg_database WHERE schemaname = 'public' AND datname = current_database()",
    '1',
  ],
  // The search path.
  [overloads, "SELECT fee(1), to_regclass('jobs') IS NULL", 'new,t'],
  [overloads, 'WITH jobs AS (SELECT 1) SELECT fee(1) AS jobs FROM jobs', 'new'],
  [`${overloads} ALTER DATABASE x SET search_path = mq, public`, 'SELECT fee(1)', 'old'],
  [
    `${overloads} ALTER ROLE app SET search_path = mq; ALTER DATABASE d SET search_path = public`,
    'SELECT fee(1)',
    'old',
  ],
  [`${overloads} ALTER ROLE app SET search_path = mq; ALTER ROLE app RESET search_path`, 'SELECT fee(1)', 'new'],
  [
    `${overloads} DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET search_path TO mq', current_database()); END $$`,
    'SELECT fee(1)',
    'old',
  ],
  ["CREATE FUNCTION lower(text) RETURNS text RETURN 'mine'", "SELECT lower('A'), public.lower('A')", 'a,mine'],
  [three + plpgsql('PERFORM FROM t', "SET search_path = ''"), 'SELECT f()', '42P01 relation "t" does not exist'],
  [`${dumpHeader} COMMIT; ${three} DROP TABLE IF EXISTS t`, "SELECT to_regclass('t') IS NULL", 't'],
  [dumpHeader + three, 'SELECT count(*) FROM public.t', '3'],
  [three, "SELECT relname FROM pg_class WHERE relnamespace = 'd'::regnamespace", 't'],
  // Bare names that PostgreSQL does not find.
  [jobs + plpgsql('SELECT count(*) INTO r FROM jobs'), 'SELECT f()', '3'],
  [jobs + plpgsql("EXECUTE format('SELECT count(*) FROM %I', 'jo' || 'bs') INTO r"), 'SELECT f()', '3'],
  [`${jobs} CREATE PROCEDURE p() LANGUAGE plpgsql AS 'BEGIN DELETE FROM jobs; COMMIT; END'`, 'CALL p()', ''],
  [`${twins} CREATE TYPE a.e AS ENUM ('x')`, "SELECT 'x'::e, nextval('t_id_seq')", 'x,1'],
  [`${twins} CREATE TABLE a.u ()`, 'SELECT FROM t, u', '42P01 relation "t" does not exist'],
  [`${twins} CREATE TABLE a.u (t int)`, 'INSERT INTO u (t) VALUES (1) RETURNING t', '1'],
  // Extensions and repeatable values.
  ['CREATE EXTENSION "uuid-ossp"', 'SELECT public.uuid_generate_v4()', firstUuid],
  [
    'CREATE EXTENSION "uuid-ossp" SCHEMA hosted; CREATE TABLE t AS SELECT hosted.uuid_generate_v4()',
    'TABLE t',
    firstUuid,
  ],
  ['CREATE EXTENSION pgcrypto', 'SELECT public.gen_random_uuid()', firstUuid],
  ['CREATE EXTENSION earthdistance CASCADE', 'SELECT public.earth() > 0', 't'],
  [plpgsql('r := gen_random_uuid()', 'SET search_path = pg_catalog'), 'SELECT f()', firstUuid],
];

/** These need the real names. */
const ownNameCases: typeof cases = [
  ['', "SELECT current_schema(), current_setting('search_path')", 'public,"$user", public'],
  [`${jobs} ALTER DATABASE d SET search_path TO mq, "$user", public`, 'SHOW search_path', 'mq, "$user", public'],
  [overloads, "SELECT 'mq.jobs'::regclass, current_schemas(true)", 'mq.jobs,{pg_catalog,public}'],
  [three + plpgsql("EXECUTE format('SELECT count(*) FROM %I.t', 'public') INTO r"), 'SELECT f()', '3'],
  [
    `${three} CREATE INDEX i ON t (id)`,
    "SELECT pg_get_indexdef('i'::regclass)",
    'CREATE INDEX i ON public.t USING btree (id)',
  ],
  ['CREATE EXTENSION citext', "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'citext'", 'public'],
  [`${dumpHeader} CREATE TABLE public.t AS SELECT current_schema IS NULL`, 'TABLE t', 't'],
  ["CREATE TABLE t AS SELECT current_setting('search_path')", 'TABLE t', '"$user", public'],
  [three, 'SELECT count(*) FROM pg_trigger WHERE NOT tgisinternal', '0'],
];

export function describeSchemas(server: ServerOf, { alone, saves }: EngineTraits): void {
  const check = (isOnly: boolean) => async (definition: string, query: string, expected: string) => {
    const answer = await ask((await server().createDatabase('d', definition, isOnly)).session('S'), query);
    // The engines word a denial differently.
    expect(answer.replace(/^42501 .*/, '42501')).toBe(expected);
  };
  it.each(cases)('after %j, %j gives %j', check(false));
  if (alone) it.each([...cases, ...ownNameCases])('as the only database, after %j, %j gives %j', check(true));

  it("ignores a driver's search path only if it finds the same tables", async () => {
    const definition = `${twins} CREATE TABLE t (); ALTER DATABASE d SET search_path = b, public`;
    const driver = (await server().createDatabase('d', definition, true)).driverSession('S');
    const answers = [await ask(driver, 'SET search_path = b, public'), await ask(driver, 'SHOW search_path')];
    expect(answers).toEqual(['', 'b, public']);
    await expect(driver.execute('SET search_path = public')).rejects.toThrow('search-path');
  });

  it('widens the search path only for the statement that needs it', async () => {
    const session = (await server().createDatabase('d', overloads, true)).session('S');
    const statements = [
      ...['PREPARE p AS TABLE jobs', 'SELECT fee(1)', 'EXECUTE p', 'SELECT 1 / 0 FROM jobs', 'SELECT fee(1)', 'BEGIN'],
      ...[
        'SAVEPOINT s',
        'SELECT 1 / 0 FROM jobs',
        'TABLE jobs',
        'ROLLBACK TO s',
        'SELECT fee(1)',
        'TABLE jobs',
        'COMMIT',
      ],
      'SELECT fee(1)',
    ];
    const answers: string[] = [];
    for (const statement of statements) answers.push((await ask(session, statement)).replace(/^(\w{5}) .*/, '$1'));
    const rows = '1 | 2 | 3';
    expect(answers).toEqual(['', 'new', rows, '22012', 'new', '', '', '22012', '25P02', '', 'new', rows, '', 'new']);
  });

  it.each([
    "FROM pg_constraint WHERE conname = 'once'",
    "FROM pg_catalog.pg_type t WHERE t.typname = 'state'",
    "FROM pg_enum WHERE enumlabel = 'new'",
    "FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid WHERE relname = 'once'",
    "FROM pg_indexes WHERE indexname = 'once'",
    "FROM information_schema.table_constraints WHERE constraint_name = 'once'",
  ])('keeps another database out of a migration that selects %s', async (source) => {
    const migration = `DO $$ BEGIN IF NOT EXISTS (SELECT ${source}) THEN
      CREATE TYPE state AS ENUM ('new'); ALTER TABLE t ADD CONSTRAINT once UNIQUE (id); END IF; END $$;`;
    const answers: string[] = [];
    for (const name of ['first', 'second']) {
      const session = (await server().createDatabase(name, three + migration + migration)).session('S');
      answers.push((await ask(session, 'INSERT INTO t VALUES (1)')).slice(0, 5));
    }
    expect(answers).toEqual(['23505', '23505']);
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
      new UnsupportedError(reason, ['S', ...details]),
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
