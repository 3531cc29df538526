import '../../../support/built.ts';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { type PostgresServer, startPostgres } from '../../../../src/servers.ts';
import { sharedServer } from '../../../support/embedded-server.ts';

/** Returns the values, or the SQLSTATE, or `lost`. */
async function query({ url }: PostgresServer, text: string): Promise<unknown> {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return client
    .query({ text, rowMode: 'array' })
    .then(
      ({ rows }) => rows.flat(),
      ({ code }) => code ?? 'lost',
    )
    .finally(() => client.end());
}

async function start(): Promise<PostgresServer> {
  const postgres = await startPostgres({ server: (await sharedServer()).url, waitTimeout: 60_000 });
  onTestFinished(postgres.close);
  await query(postgres, 'CREATE TABLE payments (id int)');
  return postgres;
}

test('faults affect the commits of one database', { tags: 'posix' }, async () => {
  const postgres = await start();
  const other = await start();
  const insert = (id: number, server = postgres) => query(server, `INSERT INTO payments VALUES (${id})`);
  const read = (server = postgres) => query(server, 'SELECT id FROM payments ORDER BY id');
  const unfired = postgres.inject('commit to payment: lost-request');
  postgres.inject('commit to payments: lost-reply');
  postgres.inject({ operation: 'commit', table: 'public.payments', fault: 'error', code: '40001' });
  const hold = postgres.inject('commit: delay');
  expect([await insert(0, other), await insert(1), await insert(2)]).toEqual([[], 'lost', '40001']);
  const held = insert(3);
  await hold.fired();
  expect(await read()).toEqual([1]);
  hold.release();
  expect([await held, await read(), await read(other)]).toEqual([[], [1, 3], [0]]);
  await expect(unfired.fired({ timeout: 1 })).rejects.toThrow('since it was injected:\n  commit to payments\n');
});

test('close() drops the database and its role, even while a commit is held', { tags: 'posix' }, async () => {
  const server = await sharedServer();
  const list = async () =>
    (await server.ask('SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles')).flat();
  const before = await list();
  const postgres = await start();
  const port = Number(new URL(postgres.url).port);
  await expect(startPostgres({ server: server.url, port })).rejects.toThrow('it is in use');
  const hold = postgres.inject('commit: delay');
  const held = query(postgres, 'INSERT INTO payments VALUES (1)');
  await hold.fired();
  await postgres.close();
  expect([await held, (await list()).filter((name) => !before.includes(name))]).toEqual(['lost', []]);
});

test("on the user's server, rewrites() lists what did not run as written", { tags: 'posix' }, async () => {
  const postgres = await start();
  const statements = ['CREATE DATABASE w1', 'ALTER TABLE payments OWNER TO anna', 'GRANT SELECT ON payments TO anna'];
  for (const text of ["CREATE ROLE anna PASSWORD 'secret'", ...statements]) await query(postgres, text);
  const created = "SELECT 1 FROM pg_database WHERE datname = 'w1' UNION SELECT 2 FROM pg_roles WHERE rolname = 'anna'";
  expect([await query(postgres, created), postgres.rewrites()]).toEqual([
    [],
    [
      { kind: 'server', statement: "CREATE ROLE anna PASSWORD '...'" },
      { kind: 'server', statement: statements[0] },
      { kind: 'owner', statement: statements[1] },
      { kind: 'if-possible', statement: statements[2] },
    ],
  ]);
});

test("on the user's server, a client can terminate the other sessions", { tags: 'posix' }, async () => {
  const postgres = await start();
  const terminate = `SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
    WHERE datname = current_database() AND pid <> pg_backend_pid() AND application_name <> ''`;
  expect([await query(postgres, terminate), await query(postgres, 'INSERT INTO payments VALUES (1)')]).toEqual([
    ['0'],
    [],
  ]);
});

test.for(['SIGINT', 'SIGKILL', 'exit'] as const)(
  "after %s, no database or role remains on the user's server",
  { tags: ['slow', 'posix'] },
  async (ending) => {
    const server = await sharedServer();
    const list = async () =>
      (await server.ask('SELECT datname FROM pg_database UNION SELECT rolname FROM pg_roles ORDER BY 1')).flat();
    const before = await list();
    const script = `import pg from 'pg';
      import { startPostgres } from 'inbox-sim/servers';
      await new pg.Client((await startPostgres({ server: process.env.SERVER })).url).connect();
      process.stdin.on('data', () => process.exit());
      console.log('ready');`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', script], { env: { SERVER: server.url } });
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    const added = (await list()).filter((name) => !before.includes(name));
    expect(added.map((name) => name.split('_').at(-1))).toEqual(['1', 'service', 'superuser']);
    if (ending === 'exit') child.stdin.write('\n');
    else child.kill(ending);
    await expect
      .poll(async () => (await list()).filter((name) => added.includes(name)), { timeout: 30_000 })
      .toEqual([]);
  },
);

test.each([
  [{ version: 14 }, 'RangeError: version must be a whole number from 15 to 99, but it is 14'],
  [{ version: '18' }, 'TypeError: version must be a whole number'],
  [{ version: 99 }, 'UsageError: PostgreSQL 99 was not found. Install it, or choose an installed version: '],
  [{ locale: '--help' }, 'RangeError: locale must be a locale name such as "en-US" or "en_US.UTF-8"'],
  [{ mapNames: 'yes' }, 'TypeError: mapNames must be'],
  [{ server: 'postgres://a@b', version: 18 }, 'RangeError: version applies only to a temporary server'],
  [{ server: 'postgres://a@b', locale: 'C' }, 'RangeError: locale applies only to a temporary server'],
  [{ server: 'postgres://a@b', mapNames: false }, 'RangeError: mapNames: false applies only to a temporary server'],
])('rejects %j', async (options, expected) => {
  expect(await startPostgres(options as never).catch(String)).toContain(expected);
});

test.each([
  ['mysql://a:secret@b', /^TypeError: options must/],
  [new URL('mysql://a:secret@b'), /^TypeError: options must/],
  [{ server: 'mysql://a:secret@b' }, /^RangeError: server must/],
])('the error for %j omits the password', async (options, expected) => {
  const error = await startPostgres(options as never).catch(String);
  expect(error).toMatch(expected);
  expect(error).not.toContain('secret');
});
