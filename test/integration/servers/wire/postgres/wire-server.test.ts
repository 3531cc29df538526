import { setImmediate } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { HostSession, SqlHost } from '../../../../../src/common/model/external-handler.ts';
import { wireHints } from '../../../../../src/servers/wire/postgres/wire-hints.ts';
import { wireLimits } from '../../../../../src/servers/wire/postgres/wire-limits.ts';
import { serveWire, type WireServer } from '../../../../../src/servers/wire/postgres/wire-server.ts';
import { plainHost } from '../../../../support/plain-host.ts';
import { openServer } from '../../../../support/server.ts';
import { close, flush, int32, message, query, RawClient, run, startup, sync, terminate } from './raw-client.ts';

const embedded = openServer();
const hints = wireHints.en;
const one = 'SELECT 1';
const two = 'SELECT 2';
let host: SqlHost;
let wire: WireServer;
let calls: string[];
/** Replaces the host's reply to a statement. */
let replaced: Record<string, HostSession['execute']>;

function recordedSession(): HostSession {
  const session = host.connect();
  const { execute, close, cancel } = session;
  session.execute = (request) => {
    calls.push(request.isImplicit ? `(${request.statement})` : request.statement);
    return (replaced[request.statement] ?? execute)(request);
  };
  session.close = () => calls.push('close') && close();
  session.cancel = () => calls.push('cancel') && cancel();
  return session;
}

const open = () => RawClient.open(wire.port);
const greeting = (parameters = {}, password = wire.password, version?: number) => [
  startup({ user: wire.user, database: 'wire', ...parameters }, version),
  message('p', password),
];

async function login(parameters = {}): Promise<RawClient> {
  const client = open().send(...greeting(parameters));
  expect((await client.replies('Z')).at(-1)).toBe('Z I');
  return client;
}

beforeAll(async () => {
  host = plainHost(await embedded.createDatabase('wire', 'CREATE TABLE t (id int PRIMARY KEY)'));
});
afterAll(() => embedded.close());
beforeEach(async () => {
  calls = [];
  replaced = {};
  wire = await serveWire({ database: 'wire', connect: recordedSession });
});
afterEach(() => wire.close());

describe('startup', () => {
  it('declines GSS and SSL, and negotiates protocol 3.2 down', async () => {
    const client = open();
    for (const code of [80877104, 80877103])
      expect(`${await client.send(message('', int32(code))).bytes(1)}`).toBe('N');
    const replies = await client.send(...greeting({ '_pq_.x': '1' }, wire.password, 0x30002)).replies('Z');
    expect(replies.filter((line) => line[0] !== 'S')).toEqual(['v 30000 _pq_.x', 'R 00000003', 'R 00000000', 'Z I']);
  });

  it('applies parameters and options, also after a reset, but keeps UTC', async () => {
    const client = await login({ options: "-c app.name=it's\\ me --work-mem=5MB", TimeZone: 'Asia/Tokyo' });
    const show = query("SELECT current_setting('app.name'), current_setting('work_mem'), current_setting('TimeZone')");
    for (const reset of ['', 'DISCARD ALL', 'RESET ALL', 'RESET work_mem']) {
      await client.send(query(reset)).replies('Z');
      expect((await client.send(show).replies('Z'))[1]).toBe("D it's me 5MB UTC");
    }
  });

  it.each<[string, () => Buffer[], string]>([
    ['a wrong password', () => greeting({}, '0'.repeat(32)), `28P01 ${hints.credentials}`],
    ['a wrong user', () => greeting({ user: 'postgres' }), `28P01 ${hints.credentials}`],
    ['a wrong database', () => greeting({ database: 'other' }), `3D000 ${hints.credentials}`],
    ['a query instead of the password', () => [startup({ user: wire.user }), query(one)], '08P01'],
    ['another encoding', () => greeting({ client_encoding: 'WIN1251' }), `0A000 ${hints.encoding}`],
    ['replication', () => greeting({ replication: 'database' }), '0A000'],
    ['an unknown setting', () => greeting({ nope: '1' }), '42704'],
    ['malformed options', () => greeting({ options: '-c' }), '42601'],
    ['protocol 2', () => [startup({}, 2 << 16)], '0A000'],
    ['HTTP', () => [Buffer.from('GET / HTTP/1.1\r\n\r\n')], '08P01'],
  ])('rejects %s', async (_name, messages, error) => {
    const client = open().send(...messages());
    expect((await client.replies()).at(-1)).toBe(`E FATAL ${error}`);
  });

  it('limits the number of connections, and frees a slot when one closes', async () => {
    const [first] = await Promise.all(Array.from({ length: wireLimits.connections }, () => login()));
    const extra = open().send(...greeting());
    expect((await extra.replies()).at(-1)).toBe(`E FATAL 53300 ${hints.connections}`);
    await first?.send(terminate).replies();
    await login();
  });
});

describe('the host sees the same statements however the bytes arrive', () => {
  it.each<[string, Buffer[], string[]]>([
    ['lone statements', [query(one), run(two), sync, run(one), close('P'), sync], [one, two, one]],
    ['a pipeline', [run(one), run(two), sync], ['(BEGIN)', one, two, '(COMMIT)']],
    ['Flush', [run(one), flush, sync], ['(BEGIN)', one, '(COMMIT)']],
    ['an explicit transaction', [run('BEGIN'), run(one), run('COMMIT'), run(two), sync], ['BEGIN', one, 'COMMIT', two]],
    ['a late BEGIN', [query(`${one}; BEGIN; COMMIT`)], ['(BEGIN)', one, 'COMMIT']],
    ['an error', [query(`SELECT 1/0; ${one}`)], ['(BEGIN)', 'SELECT 1/0', '(ROLLBACK)']],
    ['no Sync', [run(one), terminate], ['(BEGIN)', one]],
  ])('%s', async (_name, messages, expected) => {
    const bytes = Buffer.concat(messages);
    for (const size of [bytes.length, 1]) {
      const client = await login();
      for (let at = 0; at < bytes.length; at += size) await setImmediate(client.send(bytes.subarray(at, at + size)));
      client.socket.end();
      await client.replies();
      expect(calls.splice(0)).toEqual([...expected, 'close']);
    }
  });
});

describe('a connection', () => {
  const header = (length: number) => Buffer.concat([Buffer.from('Q'), int32(length)]);

  it.each([
    ['COPY', query('COPY t FROM STDIN'), [`E ERROR 0A000 ${hints.copy}`, 'Z I']],
    ['FunctionCall', message('F'), [`E ERROR 0A000 ${hints.functionCall}`, 'Z I']],
    ['an unknown message', message('?'), ['E FATAL 08P01']],
    ['a negative length', header(-1), ['E FATAL 08P01']],
    ['a long message by its header', header(wireLimits.messageBytes + 5), [`E FATAL 54000 ${hints.messageSize}`]],
  ])('rejects %s', async (_name, sent, expected) => {
    expect(await (await login()).send(sent, terminate).replies()).toEqual(expected);
    expect(calls).toEqual(['close']);
  });

  it('accepts a message of the maximum size', async () => {
    const longest = message('d', Buffer.alloc(wireLimits.messageBytes));
    expect(await (await login()).send(longest, sync, terminate).replies()).toEqual(['Z I']);
  });

  it('answers Flush before Sync', async () => {
    const client = await login();
    expect(await client.send(run(one), flush).replies('C')).toEqual(['1', '2', 'D 1', 'C SELECT 1']);
    expect(await client.send(sync).replies('Z')).toEqual(['Z I']);
  });

  it('loses the replies of a pipeline together with that of its commit', async () => {
    replaced = { COMMIT: async () => ({ kind: 'lost' }) };
    expect(await (await login()).send(run(one), run(two), sync).replies()).toEqual([]);
  });

  it('closes after an error that ends the session', async () => {
    const failure = { code: '57P01', message: 'terminating', constraint: null, position: null };
    replaced[one] = async () => ({ kind: 'error', failure, hint: 'why' });
    expect(await (await login()).send(query(one), query(two)).replies()).toEqual(['E FATAL 57P01 why']);
  });

  it('does not run a statement that was sent after a failed BEGIN', async () => {
    const failure = { code: '53300', message: 'injected', constraint: null, position: null };
    replaced.BEGIN = async () => ({ kind: 'error', failure });
    const client = await login();
    expect(await client.send(query('BEGIN'), query(two), terminate).replies()).toEqual(['E FATAL 53300']);
    expect(calls).not.toContain(two);
  });

  it('cancels a waiting statement, only with the right key', async () => {
    const holder = await login();
    const waiter = await login();
    const insert = 'INSERT INTO t VALUES (1)';
    const cancel = (key: Buffer) => open().send(message('', int32(80877102), key));
    await holder.send(query(`BEGIN; ${insert}`)).replies('Z');
    waiter.send(query(insert));
    await cancel(Buffer.concat([waiter.key.subarray(0, 4), int32(-1)])).replies();
    await holder.send(query(one)).replies('Z');
    await cancel(waiter.key).replies();
    expect(await waiter.replies('Z')).toEqual(['E ERROR 57014', 'Z I']);
    expect(calls).toEqual(['BEGIN', insert, insert, one, 'cancel']);
    await holder.send(terminate).replies();
  });
});

describe('closing the server', () => {
  it('drops the connections and makes no further call', async () => {
    replaced[one] = async () => {
      await wire.close();
      return { kind: 'done', value: { tag: 'SELECT 0', columns: [], rows: [] } };
    };
    expect(await (await login()).send(query(one), query(two)).replies()).toEqual([]);
    await setImmediate();
    expect(calls).toEqual([one]);
  });

  it('rethrows the error of the host', async () => {
    replaced[one] = () => Promise.reject(new Error('broken'));
    expect(await (await login()).send(query(one)).replies()).toEqual(['E FATAL XX000']);
    await expect(wire.close()).rejects.toThrow('broken');
  });
});
