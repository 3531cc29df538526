import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { encodeMessage } from '../../../../../src/servers/wire/postgres-framing/messages.ts';
import { startupMessage } from '../../../../../src/servers/wire/postgres-proxy/messages.ts';
import { sharedServer } from '../../../../support/embedded-server.ts';
import { execute, query, RawClient, sync, text, until, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy('CREATE TABLE items (id int PRIMARY KEY)', 'DELETE FROM items');

const code = (number: number, ...rest: Buffer[]) =>
  encodeMessage('', Buffer.from(number.toString(16).padStart(8, '0'), 'hex'), ...rest);
const connect = () => new RawClient(bench.proxy.address.port);

async function waitsForLock(count: number): Promise<void> {
  const server = await sharedServer();
  const sql = `SELECT count(*) FROM pg_stat_activity WHERE datname = '${bench.database.name}' AND wait_event_type = 'Lock'`;
  await until(async () => expect(await server.ask(sql)).toEqual([[String(count)]]));
}

describe('the login', () => {
  it("routes any database name to the single database, and keeps the client's other parameters", async () => {
    const client = await bench.client({
      database: 'postgres',
      password: 'any',
      application_name: 'shop',
      options: '-c search_path=a,b',
    });
    const sql = "SELECT current_database(), current_setting('application_name'), current_setting('search_path')";
    expect((await client.query({ text: sql, rowMode: 'array' })).rows).toEqual([[bench.database.name, 'shop', 'a,b']]);
    expect(bench.events).toEqual([
      { kind: 'login', clientPort: expect.any(Number) },
      { kind: 'statement', text: sql },
    ]);
    expect(bench.proxy.sessions()).toBe(1);
  });

  it('offers protocol 3.0 to a newer client', async () => {
    const client = connect().send(code(0x30002, Buffer.from('user\0anna\0_pq_.new\0on\0\0')));
    expect(await client.take()).toEqual(['v', 'R', 'K', 'Z I']);
  });

  it.each([
    ['replication', startupMessage([['replication', 'database']]), 'E 0A000', 'replication'],
    ['physical replication', startupMessage([['replication', 'true']]), 'E 0A000', 'physical-replication'],
    ['a setting that the server lacks', startupMessage([['colour', 'red']]), 'E 42704', 'server'],
    ['HTTP', Buffer.from('GET / HTTP/1.1\r\n\r\n'), 'E 08P01', 'not-postgres'],
    ['protocol 2', code(0x20000), 'E 0A000', 'not-postgres'],
    ['a name without a value', code(0x30000, Buffer.from('user')), 'E 08P01', 'broken-message'],
  ])('rejects %s', async (_name, bytes, line, reason) => {
    const client = connect().send(bytes);
    await client.closed;
    expect([client.lines, bench.story()]).toEqual([[line], [`refused ${reason}`]]);
  });

  it("rejects slot creation on the user's server", async () => {
    const created = (await bench.client()).query("SELECT pg_create_logical_replication_slot('relay', 'pgoutput')");
    await expect(created).rejects.toThrow('only on its own temporary server');
    expect(bench.story()).toEqual(['refused replication']);
  });

  it('rejects a connection above the limit', async () => {
    await Promise.all([1, 2, 3, 4, 5].map(() => bench.client()));
    await expect(bench.client()).rejects.toMatchObject({ code: '53300' });
  });
});

describe('a session', () => {
  it.each([
    ['an unknown type', text('?', ''), 'E 08P01'],
    ['a negative length', Buffer.from('Q\xff\xff\xff\xff', 'latin1'), 'E 08P01'],
    ['a text without an end', text('Q', 'SELECT 1'), 'E 08P01'],
    ['too many bytes', Buffer.from('Q\x7f\0\0\0', 'latin1'), 'E 54000'],
  ])('is closed after a message with %s, without affecting other sessions', async (_name, bytes, line) => {
    const client = await bench.raw();
    const other = await bench.raw();
    await client.send(bytes).closed;
    expect([client.lines, await other.send(query('SELECT')).take()]).toEqual([[line], ['D', 'C SELECT 1', 'Z I']]);
  });

  it('forwards notices, notifications and server errors', async () => {
    const listener = await bench.raw();
    const client = await bench.raw();
    await listener.send(query('LISTEN news')).take();
    const sql = "INSERT INTO items VALUES (1); NOTIFY news; DO 'BEGIN RAISE INFO ''a''; END'";
    expect(await client.send(query(sql)).take()).toEqual(['C INSERT 0 1', 'C NOTIFY', 'N 00000', 'C DO', 'Z I']);
    expect(await listener.take('A')).toEqual(['A']);
    expect(await client.send(execute('INSERT INTO items VALUES (1)'), sync).take()).toEqual(['E 23505', 'Z I']);
    expect(bench.story()).toEqual(['committed', 'tables-changed', 'error 23505']);
  });

  it('applies backpressure to the server when its client reads slowly', async () => {
    const client = await bench.client();
    const other = await bench.client();
    client.connection.stream.pause();
    const result = client.query("SELECT repeat('a', 100000) FROM generate_series(1, 300)");
    const sql = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'ClientWrite'";
    await until(async () => expect((await other.query(sql)).rowCount).toBe(1));
    client.connection.stream.resume();
    expect((await result).rowCount).toBe(300);
  });

  it('is canceled only with its cancel key', async () => {
    const holder = await bench.raw();
    const client = await bench.raw();
    await holder.send(query('SELECT pg_advisory_lock(1)')).take();
    client.send(query('SELECT pg_advisory_lock(1)'));
    await waitsForLock(1);
    await connect().send(code(80877102, client.key.subarray(0, 4), Buffer.alloc(4))).closed;
    await waitsForLock(1);
    await connect().send(code(80877102, client.key)).closed;
    expect(await client.take()).toEqual(['E 57014', 'Z I']);
  });

  it('ends with its client, even while it waits for a lock', async () => {
    const holder = await bench.raw();
    const client = await bench.raw();
    await holder.send(query('SELECT pg_advisory_lock(1)')).take();
    client.send(query('INSERT INTO items VALUES (1); SELECT pg_advisory_lock(1)'));
    await waitsForLock(1);
    client.socket.destroy();
    expect(await holder.send(query('INSERT INTO items VALUES (1)')).take()).toEqual(['C INSERT 0 1', 'Z I']);
    await until(() => expect(bench.proxy.sessions()).toBe(1));
    expect(bench.story()).toEqual(['committed']);
  });

  it('finishes the last statement of a client that sent Terminate', async () => {
    const client = await bench.raw();
    client.socket.end(Buffer.concat([query('INSERT INTO items VALUES (1)'), encodeMessage('X')]));
    await until(() => expect(bench.proxy.sessions()).toBe(0));
    expect(bench.commits()).toEqual([['insert items 1']]);
  });

  it("receives the server's final error when terminated, and the proxy keeps running", async () => {
    const client = await bench.raw();
    await Promise.all([bench.database.endSessions(), client.closed]);
    expect(client.lines).toEqual(['E 57P01']);
    await (await bench.client()).query('INSERT INTO items VALUES (1)');
    expect(bench.story()).toEqual(['error 57P01', 'committed']);
  });

  it('changes nothing on the server outside its database', async () => {
    const server = await sharedServer();
    await server.ask('CREATE DATABASE precious');
    const client = await bench.client();
    await client.query('DROP DATABASE IF EXISTS precious');
    await client.query({ name: 'prepared', text: 'CREATE DATABASE shop_of_anna' });
    await client.query("CREATE USER anna PASSWORD 'a'; GRANT ALL ON items TO anna; ALTER USER postgres PASSWORD 'a'");
    const names = await server.ask(`SELECT datname FROM pg_database WHERE datname IN ('precious', 'shop_of_anna')
      UNION ALL SELECT rolname FROM pg_roles WHERE rolname = 'anna'`);
    await server.ask('DROP DATABASE precious');
    expect(names).toEqual([['precious']]);
  });
});

it('closing the proxy releases its port and all sessions, including held ones', async () => {
  bench.proxy.faults.arm({ operation: 'commit', fault: { kind: 'delay', milliseconds: null } });
  const clients = [connect(), await bench.raw(), (await bench.raw()).send(query('INSERT INTO items VALUES (1)'))];
  await until(() => expect(bench.proxy.faults.heldCount()).toBe(1));
  await Promise.all([bench.proxy.close(), ...clients.map(({ closed }) => closed)]);
  expect([bench.proxy.sessions(), await bench.rows('items')]).toEqual([0, []]);
  expect(await once(connect().socket, 'error')).toMatchObject([{ code: 'ECONNREFUSED' }]);
});
