import { afterAll, expect, test } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import type { FaultBound } from '../../../../src/explore/search/bound.ts';
import { explored, naively, noFaults } from '../../../support/exhaustive.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer({ limits: { scenarioMilliseconds: 600_000 } });
afterAll(() => server.close());

/** Each of two instances gets one request. */
const transfers = (code: string, invariant: string) => `id: transfers
databases: { d: { schema: "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)" } }
processes: { api: { program: endpoint, instances: 2, database: d, code: "${code}" } }
invariants: [{ name: sound, when: always, sql: "${invariant}", message: Unsound. }]
steps: [{ run: api-1, request: { a: 1, b: 2 } }, { run: api-2, request: { a: 2, b: 1 } }]`;

const oneOf = (...faults: FaultBound['faults']): FaultBound => ({ faults, maxFaults: 1, crashes: 1 });

test.for([
  {
    name: 'a deadlock',
    code: 'BEGIN; UPDATE t SET n = n - 1 WHERE id = :a; UPDATE t SET n = n + 1 WHERE id = :b; COMMIT',
    invariant: 'SELECT FROM t HAVING sum(n) <> 0',
    bound: noFaults,
    violated: [],
    errors: ['{"kind":"deadlock"}'],
  },
  {
    name: 'a waiter that skips its row, unless the holder fails',
    code: 'BEGIN; UPDATE t SET n = :a WHERE id = 1 AND n = 0; COMMIT',
    invariant: 'SELECT FROM t WHERE n = 2',
    bound: oneOf('error'),
    violated: ['sound'],
    errors: [],
  },
  {
    name: 'a lost update behind a lock',
    code: 'SELECT n + 1 AS next FROM t WHERE id = 1; UPDATE t SET n = CASE id WHEN 1 THEN :next ELSE n + 1 END',
    invariant: 'SELECT FROM t HAVING min(n) <> max(n)',
    bound: oneOf('crash-before'),
    violated: ['sound'],
    errors: [],
  },
])('the search finds what an exhaustive run finds: $name', { tags: 'slow', timeout: 120_000 }, async (row) => {
  const source = transfers(row.code, row.invariant);
  const tracksErrors = true;
  const naive = await explored(source, row.bound, naively(server), 1, tracksErrors);
  const cached = await explored(source, row.bound, new CachingServer(server), 1, tracksErrors);
  expect([cached.ends, cached.findings]).toEqual([naive.ends, naive.findings]);
  expect([cached.ends.flatMap(({ violated }) => violated), cached.findings.errors]).toEqual([row.violated, row.errors]);
  expect(cached.states).toBeLessThan(naive.states);
});
