import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serveWire, type WireServer } from '../../../src/cli/wire/wire-server.js';
import { type EmbeddedServer, sharedServer } from '../../support/embedded-server.js';
import { plainHost } from '../../support/plain-host.js';
import { openServer } from '../../support/server.js';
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
} from './raw-client.js';

const table = 'CREATE TABLE t (id int PRIMARY KEY, parent int REFERENCES t DEFERRABLE INITIALLY DEFERRED)';
const add = (id: number) => `INSERT INTO t VALUES (${id})`;
const orphan = 'INSERT INTO t VALUES (8, 9)';
const series = 'SELECT generate_series(1, 4) AS n';
const queries = (...texts: string[]) => texts.map(query);
const batch = (...texts: string[]) => [...texts.map(run), sync];
const eachSynced = (...messages: Buffer[]) => messages.flatMap((sent) => [sent, sync]);
const bindNamed = bind({ statement: 's' });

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
    ...[parse(series, 's'), sync, query('BEGIN'), query(add(1))],
    ...eachSynced(execute('nope'), parse(series), bindNamed, describeOf('S', 's'), run(''), query('DEALLOCATE s')),
    ...batch('COMMIT'),
  ],
  'named statements': [
    ...eachSynced(parse(add(1), 's'), parse(series, 's'), describeOf('S', 's'), parse('SELECT 1; SELECT 2')),
    ...[bindNamed, execute(), execute(), sync, close('S', 's'), close('P', 'nope'), bindNamed, sync],
  ],
  'the unnamed statement': [parse(series), sync, bind(), execute(), sync, query('SELECT 1'), bind(), sync],
  'row limits': [parse(series), bind(), execute('', 2), flush, execute('', 2), execute('', 2), sync, execute(), sync],
  'a row limit on a write': [parse(`${add(1)}, (2), (3) RETURNING id`), bind(), execute('', 1), execute(), sync],
  'named portals': [
    ...[query('BEGIN'), parse(series), bind({ portal: 'a' }), bind({ portal: 'b' })],
    ...eachSynced(execute('a', 3), execute('b', 1), execute('a', 3), run('COMMIT'), execute('b')),
    ...[parse(series), bind({ portal: 'a' }), bind({ portal: 'a' }), sync],
  ],
  'a declared cursor': [
    query(`BEGIN; DECLARE c CURSOR FOR ${series}`),
    ...eachSynced(describeOf('P', 'c'), run('FETCH 2 c'), describeOf('P', 'nope'), run('ROLLBACK')),
  ],
  'binary formats': [
    parse("SELECT $1, $2::text, $3::int8, 1.50, '2024-01-02 03:04Z'::timestamptz, ARRAY[1], '{}'::jsonb", '', [23]),
    ...[describeOf('S'), bind({ formats: [1, 0, 1], values: [int32(-7), '', null], results: [1] })],
    ...[describeOf('P'), execute(), sync],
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
    ...["SET application_name = 'a'", "BEGIN; SET application_name = 'b'", 'ROLLBACK', 'DISCARD ALL'],
    ...["BEGIN; SET LOCAL TIME ZONE 'Etc/GMT-3'", 'COMMIT'],
  ),
};

describe('the wire server answers as PostgreSQL does', () => {
  const embedded = openServer();
  let real: EmbeddedServer;
  let wire: WireServer;

  beforeAll(async () => {
    real = await sharedServer();
    await real.ask(`CREATE SCHEMA wire; SET search_path = wire; ${table}`);
    wire = await serveWire(plainHost(await embedded.createDatabase('wire', table)));
  });

  afterAll(async () => {
    await real.ask('DROP SCHEMA wire CASCADE');
    await wire.close().finally(() => embedded.close());
  });

  it.each(Object.entries(cases))('%s', async (_name, messages) => {
    const play = async (url: string) =>
      (await RawClient.login(url)).send(...messages, query('TABLE t ORDER BY id; DELETE FROM t'), terminate).replies();
    const expected = await play(`${real.url}?options=${encodeURIComponent('-c search_path=wire -c TimeZone=UTC')}`);
    expect(expected.slice(-2)).toEqual([expect.stringMatching(/^C DELETE/), 'Z I']);
    expect(await play(`postgres://${wire.user}:${wire.password}@127.0.0.1:${wire.port}/wire`)).toEqual(expected);
  });
});
