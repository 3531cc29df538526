import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';
import { serveWire, type WireServer } from '../../../../../src/servers/wire/postgres/wire-server.ts';
import { type EmbeddedServer, openSharedServer, sharedServer } from '../../../../support/embedded-server.ts';
import { plainHost } from '../../../../support/plain-host.ts';
import { openServer } from '../../../../support/server.ts';
import {
  bind,
  close,
  describeOf,
  execute,
  flush,
  int32,
  message,
  parse,
  query,
  RawClient,
  run,
  sync,
  terminate,
} from './raw-client.ts';

const table = 'CREATE TABLE t (id int PRIMARY KEY, parent int REFERENCES t DEFERRABLE INITIALLY DEFERRED)';
const routine = `CREATE FUNCTION move_east() RETURNS void LANGUAGE plpgsql AS $$ BEGIN SET TIME ZONE 'Etc/GMT-9'; END $$`;
const add = (id: number) => `INSERT INTO t VALUES (${id})`;
const orphan = 'INSERT INTO t VALUES (8, 9)';
const series = 'SELECT generate_series(1, 4) AS n';
const queries = (...texts: string[]) => texts.map(query);
const batch = (...texts: string[]) => [...texts.map(run), sync];
const eachSynced = (...messages: Buffer[]) => messages.flatMap((sent) => [sent, sync]);
const bindNamed = bind({ statement: 's' });

const open = (portal: string, text = series, results: number[] = []) =>
  Buffer.concat([parse(text), bind({ portal, results })]);
const inBinary = (text: string, results = [1]) => [open('', text, results), describeOf('P'), execute(), sync];
const begin = query('BEGIN');
const rollback = query('ROLLBACK');
const records = `SELECT (1, 'a'::text), 2, ROW(), NULL::record, (NULL::int, '', 'a "b\\', (0.1::float8, ARRAY[1, 2])),
  ARRAY[(1, 'x y'::text), NULL], ARRAY[[ROW(1)], [ROW(2)]], (ARRAY[ROW(1)])[2:], array_fill(ROW(1), '{2}', '{0}')`;
const floats = 'SELECT 0.1::float8 + 0.2, 1 / 3::float4, ARRAY[pi()], point(pi(), 1), pi()';
const directions = [
  '',
  'NEXT FROM',
  'PRIOR',
  'FIRST IN',
  'LAST',
  'ALL',
  '0',
  '2',
  '+2',
  '-1',
  '1_0',
  '1.5',
  "'1'",
  '3000000000',
  'FORWARD',
  'FORWARD ALL',
  'BACKWARD',
  'BACKWARD ALL',
  'BACKWARD 0',
  'BACKWARD -2',
  'ABSOLUTE ALL',
  ...[0, 2, 3, 9].map((count) => `ABSOLUTE ${count}`),
  ...[-1, 0, 2, 9].map((count) => `RELATIVE ${count}`),
];
const moves = (command: string, skipped: number) =>
  directions.flatMap((direction) => [
    begin,
    open('p'),
    ...(skipped > 0 ? [execute('p', skipped)] : []),
    sync,
    query(`${command} ${direction} p`),
    execute('p'),
    sync,
    rollback,
  ]);
const setZone = (hours: number, isLocal = false) => `set_config('TimeZone', 'Etc/GMT-${hours}', ${isLocal})`;

const cases: Record<string, Buffer[]> = {
  'empty queries': [...queries('', ';;', '-- ping', '/* a */ ;'), run('-- ping'), describeOf('S'), sync],
  'several statements': queries(`${add(1)}; SELECT 'я;', NULL, ''; SELECT; SELECT 1 WHERE false`),
  'an error among statements': queries(`${add(1)}; ${add(1)}; ${add(2)}`),
  'error positions and hints': [...queries("SELECT '😀';  SELECT nope", 'SELECT nope()'), ...batch('/**/ SELEC')],
  'a syntax error after COMMIT': queries(`BEGIN; ${add(1)}; COMMIT; SELEC`),
  'COMMIT among statements': queries(`${add(1)}; COMMIT; ${add(2)}; SELECT 1/0`),
  'BEGIN among statements': queries(`${add(1)}; BEGIN; ${add(2)}`, 'ROLLBACK', `${add(3)}; BEGIN READ ONLY`, 'END'),
  'savepoints without BEGIN': queries(`${add(1)}; SAVEPOINT a`, `${add(2)}; COMMIT AND CHAIN`, 'RELEASE a'),
  savepoints: [...batch('BEGIN', add(1), 'SAVEPOINT a', add(1)), ...batch('ROLLBACK TO a', 'COMMIT')],
  'a failing implicit commit': [query(`${orphan}; ${add(1)}`), ...batch(orphan, add(1))],
  'a pipeline': batch(add(1), add(2)),
  'an error in a pipeline': [...[1, 1, 2].map(add).map(run), query(add(3)), sync, ...batch(add(4))],
  'an error after Flush': [run(add(1)), flush, ...batch(add(1))],
  'a failing Parse after Execute': [run(add(1)), parse('SELEC'), sync],
  'Query after Execute': [run(add(1)), query('SELECT 1/0'), run(add(2)), query('SELECT 1; SELECT 2')],
  'an aborted transaction': [
    parse(series, 's'),
    sync,
    query('BEGIN'),
    query(add(1)),
    ...eachSynced(execute('nope'), parse(series), bindNamed, describeOf('S', 's'), run(''), query('DEALLOCATE s')),
    ...batch('COMMIT'),
  ],
  'named statements': [
    ...eachSynced(parse(add(1), 's'), parse(series, 's'), describeOf('S', 's'), parse('SELECT 1; SELECT 2')),
    bindNamed,
    execute(),
    execute(),
    sync,
    close('S', 's'),
    close('P', 'nope'),
    bindNamed,
    sync,
  ],
  'the unnamed statement': [parse(series), sync, bind(), execute(), sync, query('SELECT 1'), bind(), sync],
  'row limits': [parse(series), bind(), execute('', 2), flush, execute('', 2), execute('', 2), sync, execute(), sync],
  'a row limit on a write': [parse(`${add(1)}, (2), (3) RETURNING id`), bind(), execute('', 1), execute(), sync],
  'named portals': [
    query('BEGIN'),
    parse(series),
    bind({ portal: 'a' }),
    bind({ portal: 'b' }),
    ...eachSynced(execute('a', 3), execute('b', 1), execute('a', 3), run('COMMIT'), execute('b')),
    parse(series),
    bind({ portal: 'a' }),
    bind({ portal: 'a' }),
    sync,
  ],
  'a declared cursor': [
    query(`BEGIN; DECLARE c CURSOR FOR ${series}`),
    ...eachSynced(describeOf('P', 'c'), run('FETCH 2 c'), describeOf('P', 'nope'), run('ROLLBACK')),
  ],
  ...Object.fromEntries(
    ['FETCH', 'MOVE'].flatMap((command) =>
      [0, 2, 5].map((skipped) => [`${command} on a portal after ${skipped} rows`, moves(command, skipped)]),
    ),
  ),
  'SQL on portals': [
    begin,
    open('A b', series, [1]),
    sync,
    query('MOVE FORWARD 1 "A b"; FETCH "A b"'),
    ...inBinary('FETCH "A b"'),
    ...eachSynced(run('CLOSE "A b"'), execute('A b')),
    rollback,
    open('w', `${add(1)}, (2) RETURNING id`),
    query('MOVE w; FETCH ALL w'),
    open('w', add(3)),
    query('FETCH w'),
    open('f', 'FETCH f'),
    execute('f'),
    sync,
  ],
  'a prepared FETCH': [
    begin,
    open('p'),
    parse('FETCH p', 's'),
    describeOf('S', 's'),
    bindNamed,
    execute(),
    close('P', 'p'),
    open('p', "SELECT 'a', 'b'"),
    bindNamed,
    describeOf('P'),
    execute(),
    sync,
    rollback,
  ],
  'messages on a declared cursor': [
    query(`BEGIN; DECLARE c BINARY CURSOR FOR ${series}`),
    ...eachSynced(describeOf('P', 'c'), execute('c', 1), query('FETCH c'), execute('c', 5), execute('c')),
    ...eachSynced(close('P', 'c'), open('c'), execute('c', 1)),
    rollback,
    query(`BEGIN; DECLARE c CURSOR FOR ${series}`),
    query('SELECT 1/0'),
    execute('c'),
    sync,
    rollback,
  ],
  'a cursor that a function has opened': [
    query(`BEGIN; DO $$ DECLARE c refcursor := 'c'; BEGIN OPEN c FOR ${series}; END $$`),
    ...eachSynced(describeOf('P', 'c'), execute('c', 3), execute('c')),
    rollback,
  ],
  'one name for a portal and a cursor': [
    begin,
    open('c'),
    sync,
    query(`DECLARE c CURSOR FOR ${series}`),
    query('FETCH c'),
    query('CLOSE c'),
    rollback,
    query(`BEGIN; DECLARE c CURSOR FOR ${series}`),
    open('c'),
    sync,
    rollback,
    query(`BEGIN; DECLARE c BINARY CURSOR FOR ${series}; CLOSE c`),
    open('c'),
    query('FETCH c'),
    rollback,
  ],
  'portals and savepoints': [
    begin,
    open('a'),
    run('SAVEPOINT s'),
    open('b'),
    run('SAVEPOINT s'),
    open('c'),
    run('RELEASE s'),
    execute('c', 1),
    execute('a', 1),
    run('SAVEPOINT "T"'),
    open('d'),
    sync,
    ...['d', 'c', 'b', 'a'].flatMap((name) => [query('ROLLBACK TO "T"'), execute(name, 1), sync]),
    ...['c', 'b', 'a'].flatMap((name) => [query('ROLLBACK TO SAVEPOINT S'), execute(name, 1), sync]),
    query('FETCH PRIOR a'),
    query('ROLLBACK TO s'),
    execute('a'),
    sync,
    rollback,
  ],
  'the end of all portals': ['CLOSE ALL', 'COMMIT AND CHAIN', 'ROLLBACK AND CHAIN'].flatMap((text) => [
    begin,
    open('a'),
    sync,
    query(text),
    execute('a'),
    sync,
    rollback,
  ]),
  'a write between Bind and Execute': [begin, open('a', 'TABLE t'), ...batch(add(1)), execute('a'), sync, rollback],
  'BINARY cursors': [
    query(`BEGIN; DECLARE b BINARY NO SCROLL CURSOR FOR SELECT n, 'a', (n, 1.5) FROM (${series}) s; FETCH b`),
    ...inBinary('FETCH b', []),
    ...inBinary('FETCH b', [0, 0, 1]),
    query(`FETCH ALL b; CLOSE b; DECLARE b CURSOR FOR SELECT 1 AS binary; FETCH b; COMMIT`),
  ],
  'anonymous records': [
    ...inBinary(records),
    ...inBinary('SELECT ROW(1), ROW(2), 3', [0, 1, 1]),
    ...inBinary(`${add(1)}, (2) RETURNING (id, parent), t.id`),
    open('p', records, [1]),
    query('FETCH p'),
  ],
  'binary values under other output settings': [
    query('SET extra_float_digits = 0'),
    ...inBinary(floats, [1, 1, 1, 1, 0]),
    parse('SELECT $1::float8 = 0.1::float8 + 0.2'),
    bind({ formats: [1], values: [Buffer.from('3fd3333333333334', 'hex')] }),
    execute(),
    sync,
    query('BEGIN; SET LOCAL extra_float_digits = -9'),
    ...inBinary(floats),
    rollback,
    query('SET IntervalStyle = sql_standard'),
    ...inBinary("SELECT interval '-1 day -2 hours'"),
  ],
  'parameters in a simple query': queries(
    'SELECT $1',
    "SELECT 'я'; SELECT 1 + $2",
    'SELECT $1 IS NULL',
    'SELECT $1 + $2',
    'SELECT $0',
    "SELECT '$1'",
    'SELECT $1 FROM nope',
    'SELECT nope, $1',
    'SELECT $1, nope',
    'SELECT $1 FROM',
    'EXPLAIN SELECT $1',
    `${add(1)}; INSERT INTO t VALUES ($1)`,
    'BEGIN',
    'DELETE FROM t WHERE id = $1',
    'SELECT $1',
    'END',
  ),
  'binary formats': [
    parse("SELECT $1, $2::text, $3::int8, 1.50, '2024-01-02 03:04Z'::timestamptz, ARRAY[1], '{}'::jsonb", '', [23]),
    describeOf('S'),
    bind({ formats: [1, 0, 1], values: [int32(-7), '', null], results: [1] }),
    describeOf('P'),
    execute(),
    sync,
  ],
  'wrong Bind messages': eachSynced(
    parse('SELECT $1::int'),
    bind(),
    bind({ values: ['1'], formats: [0, 0] }),
    bind({ values: ['1'], formats: [2] }),
    bind({ values: ['1'], results: [0, 0] }),
    bind({ values: [Buffer.from([255])] }),
    bind({ values: ['a\0'] }),
    bind({ values: ['1'], formats: [1] }),
    bind({ values: ['12345'], formats: [1] }),
  ),
  'malformed messages': eachSynced(message('P'), message('E', ''), message('Q', '', ''), describeOf('X'), message('d')),
  'DEALLOCATE and DISCARD': [
    ...['DEALLOCATE S', 'DEALLOCATE PREPARE "s"', 'DEALLOCATE ALL', 'DISCARD ALL'].flatMap((text) =>
      eachSynced(parse(series, 's'), run(text), bindNamed),
    ),
    ...queries('DEALLOCATE s', 'DISCARD TEMPORARY', 'BEGIN; DISCARD ALL', 'ROLLBACK'),
  ],
  'reported settings': queries(
    "SET application_name = 'a'",
    "BEGIN; SET application_name = 'b'",
    'ROLLBACK',
    'DISCARD ALL',
    "BEGIN; SET LOCAL TIME ZONE 'Etc/GMT-3'",
    'COMMIT',
  ),
  'settings that a statement changes as a side effect': [
    ...queries(`SELECT ${setZone(1)}`, `SELECT ${setZone(2, true)}`, `BEGIN; SELECT ${setZone(3, true)}`, 'COMMIT'),
    ...queries(`BEGIN; SAVEPOINT s; SELECT ${setZone(4)}`, 'ROLLBACK TO s', 'END', `SELECT ${setZone(5)}; SELECT 1/0`),
    ...queries("DO $$ BEGIN SET application_name = 'in a block'; END $$", 'SELECT move_east()'),
    ...batch("UPDATE pg_settings SET setting = 'iso_8601' WHERE name = 'IntervalStyle'"),
    parse('SELECT set_config($1, $2, false)'),
    bind({ values: ['datestyle', 'ISO, DMY'] }),
    execute(),
    sync,
    ...queries('SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY', 'RESET default_transaction_read_only'),
  ],
};

/**
 * Each statement is listed with its parameters. `$user`, `$database` and `$pid` are placeholders for the connection's
 * values.
 */
const nameQueries: [text: string, ...parameters: string[]][] = [
  ['SELECT current_user, session_user, current_role, USER, current_catalog, current_database(), pg_backend_pid()'],
  [
    "SELECT pg_catalog.current_database()::text, current_user = '$user' AS user, 'user', extract(day FROM date '2020-01-02')",
  ],
  ['VALUES (pg_backend_pid() = $1)', '$pid'],
  ['SELECT current_database() AS name, n.user, current_user FROM (SELECT 1 AS user) n'],
  ["SELECT has_schema_privilege(current_user, 'pg_catalog', 'USAGE'), current_user::regrole IS NULL, user"],
  ['SELECT count(*) FROM pg_roles WHERE rolname = current_user'],
  ["SELECT count(*) FROM pg_roles r, pg_database d WHERE r.rolname = $1 AND d.datname = '$database'", '$user'],
  ["SELECT count(*) FROM information_schema.tables WHERE table_catalog = $1 AND table_name = 'pg_type'", '$database'],
  ["SELECT count(*) FROM information_schema.tables WHERE table_catalog = 'other'"],
  ["SELECT count(*) FROM pg_class WHERE current_database() = '$database' AND relname = 'pg_type'"],
  ['SELECT count(*) > 0 FROM pg_locks WHERE pid = $pid'],
  ["SET ROLE '$user'"],
  ['SET SESSION AUTHORIZATION $user'],
];

describe.each([
  ['the embedded PostgreSQL', async () => openServer()],
  ['a server', openSharedServer],
])('the wire server on %s', (_engine, openEngine) => {
  let engine: DatabaseServer;
  let real: EmbeddedServer;
  let wire: WireServer;
  const login = () => RawClient.login(`postgres://${wire.user}:${wire.password}@127.0.0.1:${wire.port}/wire`);

  beforeAll(async () => {
    real = await sharedServer();
    engine = await openEngine();
    await real.ask(`CREATE SCHEMA wire; SET search_path = wire; ${table}; ${routine}`);
    wire = await serveWire(plainHost(await engine.createDatabase('wire', `${table}; ${routine}`)));
  });

  afterAll(async () => {
    await real.ask('DROP SCHEMA wire CASCADE');
    await wire.close().finally(() => engine.close());
  });

  it.each(Object.entries(cases))('answers as PostgreSQL does: %s', async (_name, messages) => {
    const play = (client: RawClient) =>
      client.send(...messages, query('TABLE t ORDER BY id; DELETE FROM t'), terminate).replies();
    const options = encodeURIComponent('-c search_path=wire -c TimeZone=UTC');
    const expected = await play(await RawClient.login(`${real.url}?options=${options}`));
    expect(expected.slice(-2)).toEqual([expect.stringMatching(/^C DELETE/), 'Z I']);
    expect(await play(await login())).toEqual(expected);
  });

  it('gives a connection its own user, database and process id, as PostgreSQL does', async () => {
    const play = async (url: string) => {
      const client = new pg.Client(url);
      await client.connect();
      const { user, database, processID } = client as pg.Client & { processID: number };
      const own: Record<string, unknown> = { $user: user, $database: database, $pid: processID };
      const shown = (value: unknown) => Object.keys(own).find((name) => own[name] === value) ?? value;
      const answers = [];
      for (const [text, ...values] of nameQueries) {
        const sql = text.replace(/\$[a-z]+/g, (name) => String(own[name]));
        const { fields, rows } = await client.query(
          { text: sql, rowMode: 'array' },
          values.map((name) => own[name]),
        );
        answers.push([text, fields.map(({ name, dataTypeID }) => `${name}:${dataTypeID}`), rows.flat().map(shown)]);
      }
      await client.end();
      return answers;
    };
    const expected = await play(real.url.replace(/postgres$/, 'template1'));
    expect(await play(`postgres://${wire.user}:${wire.password}@127.0.0.1:${wire.port}/wire`)).toEqual(expected);
  });
});
