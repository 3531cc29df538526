import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openPostgresProxy } from '../../../../src/servers/wire/postgres-proxy/proxy.ts';
import type { Database } from '../../../../src/verify/database/database.ts';
import { type Databases, openDatabases } from '../../../../src/verify/database/databases.ts';
import { maxRows } from '../../../../src/verify/database/table-reader.ts';
import { quotedNameSql } from '../../../../src/verify/database/user-tables.ts';
import type { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import type { Column } from '../../../../src/verify/model/state.ts';
import { type EmbeddedServer, sharedServer } from '../../../support/embedded-server.ts';

let server: EmbeddedServer;
let databases: Databases;
let database: Database;

beforeAll(async () => {
  server = await sharedServer();
  databases = await openDatabases(server.url);
  database = await databases.create(null);
});
afterAll(() => databases.close());

const emptied = 'DROP SCHEMA IF EXISTS public, shop CASCADE; CREATE SCHEMA public';
const run = (text: string, on = database) =>
  on.runFiles([
    { path: 'reset.sql', text: emptied },
    { path: 'a.sql', text },
  ]);
const rowsOf = async (on = database) => Object.fromEntries((await on.tables()).map(({ name, rows }) => [name, rows]));
const namesLike = async (name: string) =>
  (
    await server.ask(
      `SELECT datname FROM pg_database WHERE starts_with(datname, '${name.replace(/\d+$/, '')}') ORDER BY 1`,
    )
  ).flat();

describe('tables', () => {
  it('keep their names in a snapshot that is older than their DROP', async () => {
    const reader = new pg.Client(server.url);
    const writer = new pg.Client(server.url);
    await Promise.all([reader.connect(), writer.connect()]);
    onTestFinished(async () => void (await Promise.all([reader.end(), writer.end()])));
    await writer.query('CREATE TABLE "Dropped" ()');
    await reader.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
    await writer.query('DROP TABLE "Dropped"');
    const { rows } = await reader.query(`SELECT ${quotedNameSql} AS name FROM pg_class c WHERE relname = 'Dropped'`);
    expect(rows).toEqual([{ name: 'public."Dropped"' }]);
  });

  it('are read with their columns, and with rows in key order', async () => {
    await run(`CREATE SCHEMA shop; CREATE TYPE mood AS ENUM ('ok'); CREATE DOMAIN cents AS int8; CREATE DOMAIN price AS cents;
      CREATE TABLE shop."Orders" (t price, id serial PRIMARY KEY, gone int, at timestamptz, mood mood);
      ALTER TABLE shop."Orders" DROP gone;
      CREATE TABLE lines (n int GENERATED ALWAYS AS IDENTITY, o int REFERENCES shop."Orders", PRIMARY KEY (o, n))
        PARTITION BY HASH (o);
      CREATE TABLE lines_0 PARTITION OF lines FOR VALUES WITH (MODULUS 1, REMAINDER 0);
      CREATE TABLE notes (body json); CREATE VIEW seen AS TABLE notes;
      INSERT INTO shop."Orders" VALUES (5, 10, '2026-01-02 03:00+03', 'ok'), (NULL, 9, NULL, NULL);
      INSERT INTO lines (o) VALUES (10), (9); INSERT INTO notes VALUES ('2'), ('1')`);
    const column = (name: string, type: string, more: Partial<Column> = {}) => ({
      name,
      type,
      isKey: false,
      isUnique: more.isKey ?? false,
      sequence: null,
      references: null,
      ...more,
    });
    expect(await database.tables()).toEqual([
      {
        name: 'lines',
        columns: [
          column('n', 'int4', { isKey: true, sequence: 'lines_n_seq' }),
          column('o', 'int4', { isKey: true, references: { table: 'shop.Orders', column: 'id' } }),
        ],
        rows: [
          ['2', '9'],
          ['1', '10'],
        ],
      },
      { name: 'notes', columns: [column('body', 'json')], rows: [['1'], ['2']] },
      {
        name: 'shop.Orders',
        columns: [
          column('t', 'int8'),
          column('id', 'int4', { isKey: true, sequence: 'shop.Orders_id_seq' }),
          column('at', 'timestamptz'),
          column('mood', 'enum'),
        ],
        rows: [
          [null, '9', null, null],
          ['5', '10', '2026-01-02 00:00:00+00', 'ok'],
        ],
      },
    ]);
  });

  it('are excluded if they belong to an extension or the proxy', async () => {
    await run('CREATE EXTENSION pgcrypto; CREATE TABLE a (); CREATE TABLE b (); ALTER EXTENSION pgcrypto ADD TABLE b');
    await database.watch();
    expect(await rowsOf()).toEqual({ a: [] });
  });

  it('are read after a transaction that has locked one', async () => {
    await run('CREATE TABLE a AS SELECT 1 AS n; CREATE TABLE b AS SELECT 1 AS n');
    await database.tables();
    const client = new pg.Client({ connectionString: database.upstream.address.connectionString });
    await client.connect();
    await client.query('BEGIN; TRUNCATE b; INSERT INTO b VALUES (2)');
    const read = rowsOf();
    await vi.waitFor(
      async () => expect((await client.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount).toBe(1),
      20_000,
    );
    await client.query('TRUNCATE a; INSERT INTO a VALUES (2); COMMIT');
    await client.end();
    expect(await read).toEqual({ a: [['2']], b: [['2']] });
  });

  it('are rejected if they exceed the limit', async () => {
    await run(`CREATE TABLE big AS SELECT generate_series(0, ${maxRows})`);
    await expect(database.tables()).rejects.toMatchObject({
      setupError: { kind: 'too-many-rows', table: 'big', limit: maxRows },
    });
  });
});

describe('setup files', () => {
  it('may be a dump', async () => {
    await run(`\uFEFF\\restrict abc
SET transaction_timeout = 0;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE TABLE public.notes (id int, body text);
ALTER TABLE public.notes OWNER TO anna;
COPY public.notes (id, body) FROM stdin;
1\tit's; \\\\c $$
2\t\\N
\\.
CREATE INDEX CONCURRENTLY ON public.notes (id);
GRANT SELECT ON TABLE public.notes TO anna;
\\unrestrict abc`);
    expect(await rowsOf()).toEqual({
      notes: [
        ['1', "it's; \\c $$"],
        ['2', null],
      ],
    });
  });

  it('may be the init script of a container, and change nothing else on the server', async () => {
    const everything = 'SELECT datname FROM pg_database UNION ALL SELECT rolname FROM pg_roles ORDER BY 1';
    const before = await server.ask(everything);
    await run(`CREATE USER anna WITH PASSWORD 'a';
CREATE DATABASE shop OWNER anna;
SELECT 'CREATE DATABASE other' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'other')\\gexec
GRANT ALL PRIVILEGES ON DATABASE shop TO anna;
\\c shop;
\\echo it's done
CREATE SCHEMA shop AUTHORIZATION anna;
ALTER DEFAULT PRIVILEGES IN SCHEMA shop GRANT ALL ON TABLES TO anna;
SELECT 'CREATE TABLE shop.t' || n || ' ()' FROM generate_series(1, 2) n \\gexec
BEGIN; CREATE TABLE open ()`);
    expect([await rowsOf(), await server.ask(everything)]).toEqual([
      { open: [], 'shop.t1': [], 'shop.t2': [] },
      before,
    ]);
  });

  it.each([
    ["SELECT '😀';\n-- why\nCREATE TABLE a (\n  id int,\n  n nothing)", 'a.sql:5', 'type "nothing" does not exist'],
    [
      'CREATE TABLE a (id int UNIQUE);\n\nINSERT INTO a\nVALUES (1), (1)',
      'a.sql:3',
      'duplicate key value violates unique constraint "a_id_key"\nKey (id)=(1) already exists.',
    ],
    ['SELECT 1;\n\\i other.sql', 'a.sql:2', 'syntax error at or near "\\"'],
  ])('report the error location and message: %j', async (text, step, detail) => {
    expect(await run(text).catch((error: CannotVerify) => error.setupError)).toEqual({
      kind: 'setup-failed',
      step,
      detail,
    });
  });
});

describe('a run', () => {
  it('copies rows, settings and change tracking with only the CREATEDB privilege, and drops everything afterward', async () => {
    await server.ask("CREATE ROLE maker LOGIN CREATEDB PASSWORD 'p' CONNECTION LIMIT 20");
    const own = await openDatabases(server.url.replace(/\/\/.*@/, '//maker:p@'));
    const template = await own.create(null);
    await run(
      'CREATE SCHEMA shop; CREATE TABLE shop.a AS SELECT 1 AS n; ALTER DATABASE app SET search_path = "A b", shop',
      template,
    );
    await template.watch();
    const [first, second] = await Promise.all([own.create(template), own.create(template)]);
    const kinds: string[] = [];
    const proxy = await openPostgresProxy({
      port: 0,
      upstream: first.upstream,
      onEvent: ({ kind }) => kinds.push(kind),
    });
    const client = new pg.Client({ ...proxy.address, user: 'anna', ssl: false }).on('error', () => {});
    await client.connect();
    await client.query('UPDATE a SET n = 2');
    expect([await rowsOf(first), await rowsOf(second), kinds, own.maxConnections]).toEqual([
      { 'shop.a': [['2']] },
      { 'shop.a': [['1']] },
      ['login', 'statement', 'committed'],
      17,
    ]);
    await second.drop();
    expect(await namesLike(first.name)).toEqual([template.name, first.name]);
    await Promise.all([own.create(template), own.close()]);
    await proxy.close();
    expect(await namesLike(first.name)).toEqual([]);
    await server.ask('DROP ROLE maker');
  });

  it('drops the leftovers of a killed run, and nothing else', async () => {
    const left = `inbox_sim_${'0'.repeat(24)}_1`;
    const similar = `inbox_sim_${'0'.repeat(24)}_mine`;
    for (const name of [left, similar]) await server.ask(`CREATE DATABASE ${name}`);
    await (await openDatabases(server.url)).close();
    expect([await namesLike(left), await namesLike(database.name)]).toEqual([[similar], [database.name]]);
    await server.ask(`DROP DATABASE ${similar}`);
  });

  it('needs the privilege to create databases', async () => {
    await server.ask("CREATE ROLE reader LOGIN PASSWORD 'p'");
    await expect(openDatabases(server.url.replace(/\/\/.*@/, '//reader:p@'))).rejects.toMatchObject({
      reason: 'no-createdb',
    });
    await server.ask('DROP ROLE reader');
  });
});
