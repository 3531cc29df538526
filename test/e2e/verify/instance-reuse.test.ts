// @module-tag posix

// A schedule must have the same outcome on a reused instance as after a fresh start.

import { beforeAll, describe, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { inFolder } from '../../support/cli.ts';
import { startServer } from '../../support/embedded-server.ts';
import { skipWithoutNamespaces } from '../../support/namespaces.ts';
import { runTestVerification, shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout } from './own-server.ts';

describe('on a reused instance', { tags: 'slow' }, () => {
  let databases: Databases;
  beforeAll(async () => {
    const server = await startServer();
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });

  /** Run sequentially, so that each schedule reuses the previous schedule's instance. */
  async function result(service: Service, ids: string) {
    let reuses = 0;
    const onCompared = (compared: { reuses: number }) => (reuses = compared.reuses);
    const verification = await runTestVerification(service, databases, {
      replay: ids.split(' '),
      workers: 1,
      reuse: true,
      onCompared,
    });
    return { ...verdictsOf(verification), reuses };
  }

  describe.concurrent('a service', { timeout }, () => {
    test('that is correct passes, even after a kill and a second instance', async () => {
      const ids = '1a 1c 3d twice two-copies-1 backlog-1';
      // The control run of the input that follows `3d` needs a fresh instance, which takes the only place.
      expect(await result(shop('right', { recoveryTimeout: 3000 }), ids)).toEqual({ same: ids, reuses: 4 });
    });

    // `twice` runs first, and leaves its instance with a committed offset.
    test('that starts at the latest offset still loses its first record', async () =>
      expect(await result(shop('latest'), 'twice hold-1')).toEqual({ same: 'twice', lost: 'hold-1', reuses: 0 }));

    test('that keeps its inputs in memory gets fresh instances, and is caught', async () =>
      expect(await result(shop('remembers'), '1b 2b 1c')).toEqual({ duplicated: '1c', same: '1b 2b', reuses: 0 }));

    test.for([
      ['at its first start', 'test -e "${folder}/cache" || echo > "${folder}/cache"', 1],
      ['all the time', '(while sleep 0.1; do echo >> "${folder}/log"; done) & :', 0],
    ] as const)(
      'that writes a protected file %s is reused only if the file stays the same',
      ([, write, reuses], context) => {
        skipWithoutNamespaces(context);
        return inFolder(async (folder) => {
          const service = shop('right', { isolate: true, folder });
          const processes = service.processes.map((process) => ({ ...process, run: `${write}; ${process.run}` }));
          expect(await result({ ...service, processes }, '1c 2d')).toEqual({ same: '1c 2d', reuses });
        });
      },
    );

    test('that cannot run in parallel never reuses an instance', async () =>
      expect(await result(shop('right', { parallel: false }), '1c 2d')).toEqual({ same: '1c 2d', reuses: 0 }));
  });

  test('rows are restored without interference from triggers or foreign keys', async () => {
    const database = await databases.create(null);
    const run = (text: string) => database.runFiles([{ path: 'a.sql', text }]);
    await run(`CREATE TABLE "a b" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, t text[], j jsonb, f float8,
        twice int GENERATED ALWAYS AS (2 * id) STORED);
      CREATE TABLE child (t int REFERENCES "a b", at date) PARTITION BY LIST (t);
      CREATE TABLE child_all PARTITION OF child DEFAULT;
      CREATE TABLE audit (id serial);
      INSERT INTO "a b" (t, j, f) VALUES ('{"x,\\"y",NULL}', '{"a": "(\\\\)"}', 0.1 + 0.2), (NULL, NULL, NULL);
      INSERT INTO child VALUES (1, '2026-01-02');
      CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit DEFAULT VALUES; RETURN NULL; END';
      CREATE TRIGGER note AFTER INSERT OR DELETE ON "a b" FOR EACH ROW EXECUTE FUNCTION note();`);
    await database.watch();
    const before = await database.tables();
    const kept = await database.snapshotRows();
    await run(`INSERT INTO "a b" (f) VALUES (1); UPDATE child SET t = 3; DELETE FROM "a b" WHERE id = 1`);
    expect([await database.restoreRows(kept!), await database.tables()]).toEqual([true, before]);
    await run('ALTER TABLE audit ADD what text');
    expect(await database.restoreRows(kept!)).toBe(false);
  });
});
