import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { interleave, plainWorkloads, turns, workloads } from '../../../support/random-schedules/schedule.ts';
import { plainSchema, schema } from '../../../support/random-schedules/schema.ts';
import { openServer } from '../../../support/server.ts';
import { definitionOf, failure, repliesIn, repliesTo } from './replies.ts';

/** The number of workloads and their seed. docs/development/testing.md shows how to draw more. */
const count = Number(process.env.INBOX_SIM_SCHEDULES ?? 6);
const seed = Number(process.env.INBOX_SIM_SEED ?? 20261229);

let plain: DatabaseServer;
let backing: DatabaseServer;
beforeAll(() => {
  const limits = { scenarioMilliseconds: 3_600_000 };
  plain = openServer({ limits });
  backing = openServer({ limits });
});
afterAll(async () => {
  await plain.close();
  await backing.close();
});

/** Each order swaps two neighboring turns of the one before, so many of them pass through equal states. */
function similarOrders(first: readonly number[], swaps: readonly number[]): number[][] {
  let order = [...first];
  return swaps.map((swap) => {
    const at = swap % (order.length - 1);
    order = order.toSpliced(at, 2, ...order.slice(at, at + 2).reverse());
    return order;
  });
}

const channelStatement = fc.constantFrom(
  'LISTEN a',
  'LISTEN b',
  'UNLISTEN a',
  'NOTIFY a',
  "NOTIFY b, 'x'",
  "SELECT pg_notify('a', n::text) FROM signals",
  'UPDATE signals SET n = n + 1',
);
const channelTransaction = fc
  .tuple(channelStatement, channelStatement, fc.constantFrom('COMMIT', 'COMMIT', 'ROLLBACK'))
  .map((statements) => ['BEGIN', ...statements]);
const channelWorkloads = fc.noBias(
  fc.array(
    fc
      .tuple(fc.constantFrom('LISTEN a', 'LISTEN b'), channelTransaction, channelStatement)
      .map((parts) => parts.flat()),
    { minLength: 3, maxLength: 3 },
  ),
);

const rowStatement = fc.constantFrom(
  'UPDATE t SET n = n + 1 WHERE id = 1',
  'UPDATE t SET n = n + 1 WHERE id = 2',
  'UPDATE t SET n = 5 WHERE id = 1 AND n = 0',
  'UPDATE t SET n = n WHERE id = 1',
  'DELETE FROM t WHERE id = 1 AND n = 0',
  'INSERT INTO t VALUES (3, 0) ON CONFLICT DO NOTHING',
  'SELECT n FROM t WHERE id = 1 AND n = 0 FOR UPDATE',
);
/** No row lock is shared, so the cache ignores which transaction began first. A waiter may lock a row and skip it. */
const rowWorkloads = fc.noBias(
  fc.array(
    fc
      .tuple(rowStatement, rowStatement, fc.constantFrom('COMMIT', 'COMMIT', 'ROLLBACK'))
      .map((statements) => ['BEGIN', ...statements]),
    { minLength: 3, maxLength: 3 },
  ),
);
const twoRows = 'CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)';

describe('the reply cache answers as PostgreSQL does, and from the cache the second time', () => {
  it.for([
    ['with tables only', definitionOf(plainSchema), plainWorkloads],
    ['with functions and triggers', definitionOf(schema), workloads],
    ['with notifications', 'CREATE TABLE signals AS SELECT 0 AS n', channelWorkloads],
    ['with exclusive row locks', twoRows, rowWorkloads],
  ] as const)('%s', { tags: 'slow', timeout: 60_000 * count }, async ([, definition, drawn]) => {
    const swaps = fc.noBias(fc.array(fc.nat(), { minLength: 25, maxLength: 25 }));
    const totals = { replies: 0, misses: 0 };
    const property = fc.property(drawn, turns, swaps, fc.boolean(), async (workload, first, drawnSwaps, fails) => {
      const statements = workload.map((texts) =>
        texts.flatMap((text) => (fails && text === 'ROLLBACK' ? [failure, text] : text)),
      );
      const caching = new CachingServer(backing);
      caching.setSqlTraits({
        observesSessions: false,
        locksTables: false,
        listens: drawn === channelWorkloads,
        sharesRows: drawn !== rowWorkloads,
      });
      await plain.reset();
      const database = await plain.createDatabase('d', definition);
      const initial = await plain.save();
      for (const order of similarOrders(first, drawnSwaps)) {
        const schedule = interleave(statements, order);
        await plain.restore(initial);
        const wanted = await repliesIn(database, schedule);
        expect({ schedule, replies: await repliesTo(caching, definition, schedule) }).toEqual({
          schedule,
          replies: wanted,
        });
        const misses = caching.queries;
        expect(await repliesTo(caching, definition, schedule)).toEqual(wanted);
        expect(caching.queries).toBe(misses);
        totals.replies += wanted.length;
      }
      totals.misses += caching.queries;
    });
    await fc.assert(property, { numRuns: count, seed, endOnFailure: true });
    expect(totals.misses).toBeLessThan(totals.replies / 2);
  });
});
