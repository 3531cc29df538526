import { afterAll, beforeAll, expect, test } from 'vitest';
import { nodeHost } from '../../../../../src/common/platform/node/host.ts';
import { openPostgres } from '../../../../../src/servers/postgres/server/open-postgres.ts';
import { type EmbeddedServer, sharedServer } from '../../../../support/embedded-server.ts';

let embedded: EmbeddedServer;
beforeAll(async () => {
  embedded = await sharedServer();
  await embedded.ask("CREATE DATABASE lands TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'");
  await embedded.ask(`ALTER DATABASE lands SET timezone = 'Asia/Tokyo'; ALTER DATABASE lands SET datestyle = 'German';
    ALTER DATABASE lands SET default_transaction_isolation = 'serializable';
    ALTER DATABASE lands SET default_transaction_read_only = on; ALTER ROLE postgres SET bytea_output = 'escape'`);
});
afterAll(async () => {
  await embedded.ask('ALTER ROLE postgres RESET bytea_output');
  await embedded.ask('DROP DATABASE lands');
});

test('a server with other settings and a national collation gives the same replies as PGlite', async () => {
  const server = await openPostgres(embedded.url.replace(/postgres$/, 'lands'), { host: nodeHost });
  expect(server.facts).toEqual({
    version: expect.stringMatching(/^19\./),
    majorVersion: 19,
    collation: 'en-US',
    hasSeparateRoles: true,
    hasLockNotices: true,
    detectsLostClient: true,
    deadlockMilliseconds: 1000,
  });
  const database = await server.createDatabase(
    'd',
    `CREATE TABLE t(id text PRIMARY KEY, tags text[], at timestamptz DEFAULT now(), raw bytea DEFAULT 'a');
     INSERT INTO t(id) VALUES ('б'), ('a'), ('B'), ('_'), ('Ё')`,
  );
  const row = (id: string) => [id, null, '2026-10-03 09:00:00+00', '\\x61'];
  expect(database.initial).toEqual([
    {
      table: 't',
      columns: ['id', 'tags', 'at', 'raw'],
      types: [25, 1009, 1184, 17],
      rows: ['B', '_', 'a', 'Ё', 'б'].map(row),
    },
  ]);
  const { answer } = await database.session('S').execute("SELECT current_setting('transaction_isolation') AS level");
  expect(answer).toMatchObject({ result: { rows: [['read committed']] } });
  await server.close();
});

test('the application names on the server show the run and its sessions, and nothing else of the scenario', async () => {
  const server = await openPostgres(embedded.url, { host: nodeHost });
  const database = await server.createDatabase('shop', 'CREATE TABLE t(id int)');
  await database.session('W1').execute('SELECT 1');
  const names = await embedded.ask(
    "SELECT regexp_replace(application_name, '[0-9a-f]{8}', 'id') FROM pg_stat_activity WHERE application_name ~ 'inbox' ORDER BY 1",
  );
  expect(names).toEqual([['inbox_sim_id'], ['inbox_sim_id W1']]);
  const schemas = await embedded.ask(
    "SELECT regexp_replace(nspname, '[0-9a-f]{8}', 'id') FROM pg_namespace WHERE nspname ~ 'inbox' ORDER BY 1",
  );
  expect(schemas).toEqual([['inbox_sim_id'], ['inbox_sim_id_shop']]);
  await server.close();
});
