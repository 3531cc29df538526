import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeHost } from '../../../../src/common/platform/node/host.ts';
import { openPostgres } from '../../../../src/servers/postgres/server/open-postgres.ts';
import type { PostgresServer } from '../../../../src/servers/postgres/server/postgres-server.ts';
import { blocked, done, failed, inserted, resumedWith } from '../../../support/answers.ts';
import { type EmbeddedServer, sharedServer } from '../../../support/embedded-server.ts';
import { describeChanges } from './changes.ts';
import { describeReplicas } from './replicas.ts';
import { describeConformance } from './suite.ts';
import { describeWaitOrder } from './wait-order.ts';

let embedded: EmbeddedServer;
beforeAll(async () => {
  embedded = await sharedServer();
  await embedded.ask("CREATE ROLE plain LOGIN PASSWORD 'plain'");
  // Such a user cannot shorten deadlock_timeout, and each test would wait a second.
  await embedded.ask("ALTER ROLE plain SET deadlock_timeout = '100ms'");
  await embedded.ask('CREATE DATABASE app');
  await embedded.ask('GRANT CREATE ON DATABASE app TO plain');
});
afterAll(async () => {
  await embedded.ask('DROP DATABASE app');
  await embedded.ask('DROP ROLE plain');
});

function open(): Promise<PostgresServer> {
  return openPostgres(`postgres://plain:plain@127.0.0.1:${embedded.port}/app`, { host: nodeHost });
}

describe('conformance', { tags: 'slow' }, () => {
  describeConformance('a user who may only create schemas', { alone: false, saves: false, exactVictims: false }, open, {
    only: [describeChanges, describeWaitOrder, describeReplicas],
  });
});

test('such a user gets no roles and no notices of lock waits', async () => {
  const server = await open();
  expect(server.facts).toMatchObject({ hasSeparateRoles: false, hasLockNotices: false });
  const before = await roles();
  await server.createDatabase('shop', 'CREATE TABLE t(id int)');
  expect(await roles()).toEqual(before);
  await server.close();
});

test('databases stay isolated by their names', async () => {
  const server = await open();
  const shop = await server.createDatabase('shop', 'CREATE TABLE t(id int)');
  await server.createDatabase('stock', 'CREATE TABLE t(id int)');
  const session = shop.session('S');
  expect(await session.execute('INSERT INTO t VALUES (1)')).toEqual(
    done('INSERT 0 1', { changes: [inserted('t', '1')] }),
  );
  expect(await session.execute('TABLE stock.t')).toEqual(failed('42501'));
  await server.close();
});

test('a user who may set the lock logging parameters gets notices of lock waits', async () => {
  const settings = 'deadlock_timeout, log_lock_waits, log_min_messages, lc_messages';
  await embedded.ask(`GRANT SET ON PARAMETER ${settings} TO plain`);
  const server = await open();
  expect(server.facts).toMatchObject({ hasSeparateRoles: false, hasLockNotices: true });
  const database = await server.createDatabase('d', 'CREATE TABLE t(id int PRIMARY KEY)');
  const a = database.session('A');
  const b = database.session('B');
  await a.begin();
  await a.execute('INSERT INTO t VALUES (1)');
  expect(await b.execute('INSERT INTO t VALUES (1)')).toEqual(blocked('A'));
  expect(await a.close()).toEqual([resumedWith(b, done('INSERT 0 1', { changes: [inserted('t', '1')] }))]);
  await server.close();
  await embedded.ask(`REVOKE SET ON PARAMETER ${settings} FROM plain`);
});

function roles(): Promise<string[][]> {
  return embedded.ask('SELECT rolname FROM pg_roles ORDER BY 1');
}
