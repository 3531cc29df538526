import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { openPostgresProxy } from '../../../../../src/servers/wire/postgres-proxy/proxy.ts';
import type { ProxyEvent } from '../../../../../src/servers/wire/postgres-proxy/proxy-event.ts';
import { openDatabases } from '../../../../../src/verify/database/databases.ts';
import { startServer } from '../../../../support/embedded-server.ts';

const text = 'CREATE TABLE outbox (id int PRIMARY KEY); CREATE PUBLICATION events FOR TABLE outbox';
const peek = `SELECT FROM pg_logical_slot_peek_binary_changes('relay', NULL, NULL, 'proto_version', '1', 'publication_names', 'events')`;

test('a client gets the database that it names, with its own tables and slots', {
  timeout: 60_000,
}, async () => {
  const server = await startServer({ allowsReplication: true });
  const databases = await openDatabases(server.url, { ownsServer: true });
  const upstream = await Promise.all(
    ['shop', 'billing'].map(async (name) => {
      const database = await databases.create(null);
      await database.runFiles([{ path: 'schema.sql', text }]);
      await database.watch();
      return { ...database.upstream, name };
    }),
  );
  const events: ProxyEvent[] = [];
  const proxy = await openPostgresProxy({ port: 0, upstream, onEvent: (event) => events.push(event) });
  onTestFinished(() => proxy.close().then(databases.close).finally(server.stop));
  const connect = async (database: string) => {
    const client = new pg.Client({ ...proxy.address, user: 'anna', database, ssl: false }).on('error', () => {});
    await client.connect();
    return client;
  };
  await expect(connect('postgres')).rejects.toMatchObject({
    code: '3D000',
    message: 'database "postgres" does not exist; inbox-sim has shop, billing',
  });
  const shop = await connect('shop');
  const billing = await connect('billing');
  for (const client of [shop, billing]) {
    await client.query("SELECT pg_create_logical_replication_slot('relay', 'pgoutput')");
    await client.query(peek);
  }
  await billing.query('INSERT INTO outbox VALUES (1)');
  expect([(await shop.query(peek)).rowCount, (await billing.query(peek)).rowCount]).toEqual([0, 4]);
  expect(events.flatMap((event) => (event.kind === 'committed' ? event.rows : []))).toMatchObject([
    { table: 'billing/outbox' },
  ]);
  const slots = new Map(events.flatMap((event) => (event.kind === 'slot' ? [[event.slot.id, event.slot]] : [])));
  expect([...slots.values()]).toMatchObject([
    { source: 'shop/events', tables: ['shop/outbox'], unconfirmed: 0 },
    { source: 'billing/events', tables: ['billing/outbox'], unconfirmed: 1 },
  ]);
});
