import { createServer, type Server, type Socket } from 'node:net';
import { inspect } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import { readAddress, withoutSecrets } from '../../../../../src/servers/postgres/server/address.ts';
import { openPostgres } from '../../../../../src/servers/postgres/server/open-postgres.ts';
import type { PostgresServer } from '../../../../../src/servers/postgres/server/postgres-server.ts';
import { readFacts } from '../../../../../src/servers/postgres/server/server-facts.ts';
import { classifyConnectionError, ServerUnavailable } from '../../../../../src/servers/postgres/server/unavailable.ts';
import { type EmbeddedServer, sharedServer, startServer, startStandby } from '../../../../support/embedded-server.ts';

let embedded: EmbeddedServer;
beforeAll(async () => {
  embedded = await sharedServer();
  for (const role of ['reader', 'single', 'barred']) {
    await embedded.ask(`CREATE ROLE ${role} LOGIN PASSWORD 'hidden-word'`);
  }
  await embedded.ask('ALTER ROLE single CONNECTION LIMIT 1; GRANT CREATE ON DATABASE postgres TO single');
});
afterAll(async () => {
  await embedded.ask('REVOKE CREATE ON DATABASE postgres FROM single; DROP ROLE reader, single, barred');
});

const opened: PostgresServer[] = [];
const listening: Server[] = [];
afterEach(async () => {
  for (const server of opened.splice(0)) await server.close();
  for (const server of listening.splice(0)) server.close();
});

async function open(url: string): Promise<PostgresServer> {
  const server = await openPostgres(url, { host: nodeHost });
  opened.push(server);
  return server;
}

/** Why no server is available at `url`. The error must not reveal the password or the user. */
async function reasonFor(url: string): Promise<{ reason: string; place: string; message: string }> {
  const error = await open(url).catch((reason: unknown) => reason);
  if (!(error instanceof ServerUnavailable)) throw new Error(`not unavailable but ${inspect(error)}`);
  const all = inspect(error, { depth: 9, showHidden: true }) + error.stack + JSON.stringify(error);
  expect(all).not.toMatch(/hidden-word|hidden%2Dword|somebody/);
  const { reason, place, message } = error;
  return { reason, place, message };
}

/** A port that answers with `answer` instead of PostgreSQL's protocol. */
async function answering(answer: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    answer(socket);
  });
  listening.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return typeof address === 'object' && address ? address.port : 0;
}

describe('a URL', () => {
  test.each([
    '',
    'localhost',
    'mysql://somebody:hidden-word@localhost/db',
    'postgres://somebody:hidden-word@localhost:port/db',
    'postgres://somebody:hidden-word@localhost:99999/db',
    'postgres://somebody:hidden#word@localhost/db',
  ])('that is invalid is rejected without being quoted: %s', async (url) => {
    expect(await reasonFor(url)).toEqual({
      reason: 'bad-url',
      place: '',
      message: ': bad-url',
    });
  });

  test('may name its settings, its certificate and a socket folder', () => {
    const { place, options, connectionString } = readAddress(
      'postgresql:///db?host=/var/run/pg&options=-c%20work_mem%3D1MB&application_name=x&sslmode=require',
    );
    expect({ place, options, connectionString }).toEqual({
      place: '/var/run/pg:5432/db',
      options: '-c work_mem=1MB',
      connectionString: 'postgresql:///db?host=%2Fvar%2Frun%2Fpg&sslmode=require&uselibpqcompat=true',
    });
    expect(() => readAddress('postgres://a@h/db?sslmode=verify-full&sslrootcert=/no/such/file')).toThrow(
      new ServerUnavailable('certificate', ''),
    );
  });

  test('has its password and user hidden in the messages of the driver', () => {
    const address = readAddress('postgres://somebody:hidden%2Dword@localhost/db');
    expect(withoutSecrets('somebody said hidden-word', address)).toBe('*** said ***');
  });
});

describe('a server is unavailable', () => {
  test('if the host does not exist', async () => {
    expect(await reasonFor('postgres://somebody:hidden-word@no-such-host.invalid/db')).toEqual({
      reason: 'no-host',
      place: 'no-such-host.invalid:5432/db',
      message: 'no-such-host.invalid:5432/db: no-host',
    });
  });

  test('if the port is closed', async () => {
    const port = await answering(() => {});
    for (const server of listening.splice(0)) server.close();
    expect(await reasonFor(`postgres://somebody:hidden-word@127.0.0.1:${port}/db`)).toEqual({
      reason: 'refused',
      place: `127.0.0.1:${port}/db`,
      message: `127.0.0.1:${port}/db: refused`,
    });
  });

  test('if another program listens on the port and hangs up', async () => {
    const port = await answering((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    const { reason } = await reasonFor(`postgres://somebody:hidden-word@127.0.0.1:${port}/db`);
    expect(reason).toBe('other');
  });

  const at = (login: string, database = 'postgres', rest = '') =>
    `postgres://${login}@127.0.0.1:${embedded.port}/${database}${rest}`;

  test.each([
    ['password', 'postgres:hidden-word', 'postgres', ''],
    ['password', 'postgres', 'postgres', ''],
    ['password', 'somebody:hidden-word', 'postgres', ''],
    ['no-database', 'reader:hidden-word', 'nothing', ''],
    ['no-tls', 'reader:hidden-word', 'postgres', '?sslmode=require'],
    ['no-right', 'reader:hidden-word', 'postgres', ''],
  ])('with the reason %s for %s in %s%s', async (reason, login, database, rest) => {
    expect(await reasonFor(at(login, database, rest))).toMatchObject({
      reason,
      place: `127.0.0.1:${embedded.port}/${database}`,
    });
  });

  test('and no connection stays open afterwards, waiting for a password', async () => {
    expect((await reasonFor(at('postgres'))).reason).toBe('password');
    const waiting = "SELECT count(*) FROM pg_stat_activity WHERE state = 'starting'";
    await expect.poll(() => embedded.ask(waiting)).toEqual([['0']]);
  });

  test('if it rejects all clients, or all without TLS', async () => {
    const [[file = ''] = []] = await embedded.ask('SHOW hba_file');
    const rules = (await embedded.ask(`SELECT pg_read_file('${file}')`))[0]?.[0] ?? '';
    const write = async (text: string) => {
      await embedded.ask(`COPY (SELECT unnest(string_to_array($$${text}$$, chr(10)))) TO '${file}' (DELIMITER '|')`);
      await embedded.ask('SELECT pg_reload_conf()');
    };
    await write(
      `host all barred all reject\nhostssl all reader all scram-sha-256\n${rules.replaceAll(' all ', ' postgres ')}`,
    );
    // The server reloads its rules after a short delay.
    await expect
      .poll(async () => (await reasonFor(at('barred:hidden-word'))).reason, { timeout: 10_000 })
      .toBe('not-allowed');
    expect((await reasonFor(at('reader:hidden-word'))).reason).toBe('tls-required');
    await write(rules);
    await expect
      .poll(async () => (await reasonFor(at('reader:hidden-word'))).reason, { timeout: 10_000 })
      .toBe('no-right');
  });

  test('if it is read-only', { tags: 'slow' }, async () => {
    const standby = await startStandby();
    expect(await reasonFor(standby.url)).toMatchObject({ reason: 'read-only' });
    await standby.stop();
  });

  test('if it is too old', async () => {
    const runInternal = () => Promise.resolve({ tag: '', columns: [], types: [], rows: [['140005', '14.5']] });
    await expect(readFacts({ runInternal } as never, 'h:1/d')).rejects.toEqual(
      new ServerUnavailable('too-old', 'h:1/d', '14.5'),
    );
  });

  test.each([
    [{ code: 'ETIMEDOUT' }, 'timeout'],
    [new Error('timeout expired'), 'timeout'],
    [{ code: 'EHOSTUNREACH' }, 'unreachable'],
    [{ code: '57P03' }, 'starting'],
    [{ code: '53300' }, 'connections'],
    [{ code: 'SELF_SIGNED_CERT_IN_CHAIN' }, 'certificate'],
    [new AggregateError([{ code: 'ECONNREFUSED' }, { code: 'ENETUNREACH' }]), 'refused'],
    [new Error('something else'), 'other'],
  ])('for the reason in the error: %o', (error, reason) => {
    expect(classifyConnectionError(error)).toBe(reason);
  });

  test('if it has no free connection, at the start or during a run', async () => {
    const server = await open(at('single:hidden-word'));
    expect(await reasonFor(at('single:hidden-word'))).toMatchObject({ reason: 'connections' });
    await expect(server.createDatabase('shop', 'CREATE TABLE t(id int)')).rejects.toMatchObject({
      name: 'ServerUnavailable',
      reason: 'connections',
    });
    await server.reset();
    await server.close();
    expect(await embedded.ask("SELECT nspname FROM pg_namespace WHERE nspname ~ '^inbox_sim'")).toEqual([]);
  });
});

describe('a server that goes away during a run', () => {
  const gone = { name: 'ServerUnavailable', reason: 'gone' };

  test('rejects pending and later requests, until it is back and reset', { tags: 'slow' }, async () => {
    const lost = await startServer();
    const server = await open(lost.url);
    const database = await server.createDatabase('shop', 'CREATE TABLE t(id int)');
    const session = database.session('S');
    await session.execute('SELECT 1');
    const slow = session.execute('SELECT pg_sleep(60)').catch((error: unknown) => error);
    await lost.ask("SELECT 1 FROM pg_stat_activity WHERE query LIKE '%pg_sleep%'");
    await lost.stop();
    expect(await slow).toMatchObject(gone);
    for (const ask of [
      () => session.execute('SELECT 1'),
      () => database.tables(),
      () => server.createDatabase('d', ''),
    ]) {
      await expect(ask()).rejects.toMatchObject(gone);
    }
    await expect(server.reset()).rejects.toMatchObject({ reason: 'refused' });
    await server.close();
  });

  test('for only one session is unavailable for this scenario, and available for the next', async () => {
    const server = await open(embedded.url);
    const database = await server.createDatabase('shop', 'CREATE TABLE t(id int)');
    const one = database.session('one');
    const other = database.session('other');
    await one.execute('SELECT 1');
    await other.execute('SELECT 1');
    await embedded.ask(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'inbox_sim% one'",
    );
    await expect(one.execute('SELECT 1')).rejects.toMatchObject(gone);
    await expect(other.execute('SELECT 1')).rejects.toMatchObject(gone);
    await server.reset();
    const again = (await server.createDatabase('shop', 'CREATE TABLE t(id int)')).session('one');
    expect((await again.execute('SELECT 1')).answer.kind).toBe('done');
  });

  test("for the engine's own connection is available for the next scenario, and has no leftovers", async () => {
    const server = await open(embedded.url);
    await (await server.createDatabase('shop', 'CREATE TABLE t(id int)')).session('S').execute('SELECT 1');
    await embedded.ask(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name ~ '^inbox_sim_[0-9a-f]*$'",
    );
    await expect(server.createDatabase('more', '')).rejects.toMatchObject(gone);
    await server.reset();
    await server.createDatabase('shop', 'CREATE TABLE t(id int)');
    await server.close();
    expect(await embedded.ask("SELECT nspname FROM pg_namespace WHERE nspname ~ '^inbox_sim'")).toEqual([]);
  });
});

test('reports a required privilege that the server denies', async () => {
  await embedded.ask('CREATE DATABASE guarded');
  const url = embedded.url.replace(/postgres$/, 'guarded');
  await embedded.ask(
    `CREATE FUNCTION no() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'not here, postgres'; END $$;
     CREATE EVENT TRIGGER no ON ddl_command_start WHEN TAG IN ('CREATE SCHEMA') EXECUTE FUNCTION no()`,
    'guarded',
  );
  const server = await open(url);
  await expect(server.createDatabase('shop', '')).rejects.toMatchObject({
    name: 'ServerUnavailable',
    reason: 'other',
    detail: 'not here, ***',
  });
  await server.close();
  await embedded.ask('DROP DATABASE guarded');
});
