import { readdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { platform } from '../../../../src/common/platform/node/platform.ts';
import { readTar } from '../../../../src/servers/postgres/pglite/tar.ts';
import { extensionBundles } from '../../../../src/servers/postgres/sql/extensions.ts';
import { openSharedServer, sharedServer } from '../../../support/embedded-server.ts';
import { openServer } from '../../../support/server.ts';

const installed = 'SELECT extname::text FROM pg_extension ORDER BY 1';
const definition = "CREATE EXTENSION citext; CREATE TABLE t AS SELECT 'a'::citext = 'A' AS same";

test('the list of extensions equals what the installed PGlite ships, except pg_stash_advice', () => {
  const shipped = readdirSync(new URL('../../../../node_modules/@electric-sql/pglite/dist', import.meta.url))
    .flatMap((file) => /^(.*)\.tar\.gz$/.exec(file)?.[1] ?? [])
    .flatMap((bundle) =>
      [...readTar(platform.pgliteBundle(bundle)).keys()]
        .flatMap((path) => /([^/]+)\.control$/.exec(path)?.[1] ?? [])
        .map((name) => [name, bundle] as const),
    );
  expect(extensionBundles).toEqual(new Map(shipped.filter(([name]) => name !== 'pg_stash_advice')));
});

test('the next scenario has no extension', async () => {
  const server = openServer();
  onTestFinished(() => server.close());
  expect((await server.createDatabase('d', definition)).initial[0]?.rows).toEqual([['t']]);
  await server.reset();
  expect((await server.createDatabase('d', `CREATE TABLE t AS ${installed}`)).initial[0]?.rows).toEqual([['plpgsql']]);
});

test('runs on one server share an extension, and the last drops it', async () => {
  const server = await sharedServer();
  const one = await openSharedServer();
  const other = await openSharedServer();
  await Promise.all([one, other].map((run) => run.createDatabase('d', definition)));
  await one.close();
  const between = await server.ask(installed);
  await other.close();
  expect([between, await server.ask(installed)]).toEqual([[['citext'], ['plpgsql']], [['plpgsql']]]);
});

test("a server's own extension is used and kept, unless that would expose the user's tables", async () => {
  const server = await sharedServer();
  const run = await openSharedServer();
  onTestFinished(async () => {
    await run.close();
    await server.ask('DROP SCHEMA mine CASCADE');
  });
  await server.ask('CREATE SCHEMA mine; GRANT USAGE ON SCHEMA mine TO PUBLIC; CREATE EXTENSION citext SCHEMA mine');
  expect((await run.createDatabase('d', definition)).initial[0]?.rows).toEqual([['t']]);
  await run.reset();
  await server.ask('CREATE TABLE mine.orders ()');
  await expect(run.createDatabase('d', definition)).rejects.toMatchObject({
    problem: { kind: 'extension-in-use', extension: 'citext', schema: 'mine' },
  });
});
