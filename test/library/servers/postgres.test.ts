import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { type PostgresServer, startPostgres } from '../../../src/servers.js';
import { sharedServer } from '../../support/embedded-server.js';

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
  const [postgres, other] = [await start(), await start()];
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

test.each([
  ['mysql://a:secret@b', /^TypeError: options must/],
  [new URL('mysql://a:secret@b'), /^TypeError: options must/],
  [{ server: 'mysql://a:secret@b' }, /^RangeError: server must/],
])('the error for %j omits the password', async (options, expected) => {
  const error = await startPostgres(options as never).catch(String);
  expect(error).toMatch(expected);
  expect(error).not.toContain('secret');
});
