// Compares a statement failure injected by the proxy with a real failure on the server.

import { describe, expect, it } from 'vitest';
import { serverErrors } from '../../../../../src/servers/wire/postgres-proxy/real-errors.ts';
import type { Statement, StatementFault } from '../../../../../src/servers/wire/postgres-proxy/statements.ts';
import { execute, query, type RawClient, sync, until, useProxy } from '../../../../support/proxied.ts';

const bench = useProxy(
  'CREATE TABLE notes (id int PRIMARY KEY, n int)',
  'DELETE FROM notes; INSERT INTO notes VALUES (1, 0), (2, 0)',
);

function failing(sql: string, fault: StatementFault): void {
  bench.watcher.statement = ({ text }) => (text === sql ? fault : null);
}

/** Without the detail, which names processes. */
async function replyOf(client: RawClient) {
  return { lines: await client.take(), errors: client.errors.splice(0).map((fields) => fields.toSpliced(4, 1)) };
}

const update = (id: number) => `UPDATE notes SET n = 1 WHERE id = ${id}`;

describe.each([
  ['a Query', (sql: string) => [query(sql)]],
  ['a pipeline', (sql: string) => [execute(sql), execute('SELECT 1'), sync]],
])('in %s', (_, form) => {
  it.each([
    ['a timeout', 'SET LOCAL statement_timeout = 50', 'SELECT FROM pg_sleep(5)', serverErrors.timeout],
    ['a read-only server', 'SET TRANSACTION READ ONLY', update(1), serverErrors.readOnly('UPDATE')],
    [
      'a number that does not fit',
      'SET LOCAL work_mem = 64',
      'UPDATE notes SET n = n + 3000000000',
      serverErrors.badNumber,
    ],
  ])('%s aborts the transaction as the real one does', async (_name, setting, sql, error) => {
    const client = await bench.raw();
    await client.send(query(`BEGIN; ${setting}`)).take();
    const real = await replyOf(client.send(...form(sql)));
    await client.send(query('ROLLBACK; BEGIN')).take();
    failing(sql, error);
    expect(await replyOf(client.send(...form(sql)))).toEqual(real);
    expect(await client.send(query('COMMIT')).take()).toEqual(['C ROLLBACK', 'Z I']);
  });

  it('an injected deadlock matches a real one', async () => {
    const client = await bench.raw();
    const other = await bench.client();
    await other.query(`BEGIN; ${update(2)}`);
    await client.send(query(`BEGIN; ${update(1)}`)).take();
    const blocked = other.query(update(1));
    const watcher = await bench.client();
    // The session that has waited first looks for a deadlock only once, after a second.
    const hasLooked =
      "SELECT FROM pg_locks WHERE NOT granted AND waitstart < now() - interval '1.3s' AND pid IN (SELECT pid FROM pg_stat_activity WHERE datname = current_database())";
    await until(async () => expect((await watcher.query(hasLooked)).rowCount).toBe(1));
    const real = await replyOf(client.send(...form(update(2))));
    await blocked;
    await other.query('ROLLBACK');
    await client.send(query('ROLLBACK; BEGIN')).take();
    failing(update(2), serverErrors.deadlock);
    expect(await replyOf(client.send(...form(update(2))))).toEqual(real);
  });

  it('a dead connection rolls back', async () => {
    const client = await bench.raw();
    await client.send(query(`BEGIN; ${update(1)}`)).take();
    failing(update(2), 'cut');
    await client.send(...form(update(2))).closed;
    expect([client.lines, await bench.rows('notes')]).toEqual([[], ['1|0', '2|0']]);
  });
});

it('a text with NUL gets the error that is injected for a text', async () => {
  const client = await bench.client();
  const { code, message } = serverErrors.badText;
  await expect(client.query('SELECT $1::text', ['a\0'])).rejects.toMatchObject({ code, message });
});

it("the watcher receives each statement's type, position and values", async () => {
  const seen: Statement[] = [];
  bench.watcher.statement = (statement) => {
    seen.push(statement);
    return null;
  };
  const client = await bench.client();
  const named = { name: 'add', text: '-- name: Add\nINSERT INTO notes VALUES ($1, $2)' };
  await client.query('begin');
  await client.query({ ...named, values: [3, null] });
  await client.query('SELECT FROM notes FOR UPDATE');
  await client.query({ ...named, values: [4, 70] });
  await client.query('COMMIT');
  await client.query('WITH locked AS (SELECT id FROM notes FOR UPDATE) UPDATE notes n SET n = 2');
  expect(seen.map(({ kind, verb, writesBefore, parameters }) => [kind, verb, writesBefore, parameters.join()])).toEqual(
    [
      ['begin', 'BEGIN', null, ''],
      ['write', 'INSERT', 0, '3'],
      ['read', 'SELECT', 1, ''],
      ['write', 'INSERT', 1, '4,70'],
      ['other', 'COMMIT', 2, ''],
      ['write', 'UPDATE', null, ''],
    ],
  );
});

it('a server outage terminates idle sessions and rejects logins until it ends', async () => {
  const idle = await bench.raw();
  const comeBack = bench.proxy.startOutage();
  await idle.closed;
  await expect(bench.client()).rejects.toMatchObject({ severity: 'FATAL', code: '57P03' });
  comeBack();
  expect([idle.lines, (await (await bench.client()).query('SELECT 1')).rowCount]).toEqual([['E 57P01'], 1]);
});
