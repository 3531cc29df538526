import { afterAll, describe, expect, it } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import { explored, naively, noFaults } from '../../../support/exhaustive.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

const server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
afterAll(() => server.close());

const schema = `CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0);
  CREATE TABLE log (n int UNIQUE DEFERRABLE INITIALLY DEFERRED); CREATE SEQUENCE s`;

/** Each invariant is violated by one digit of the final rows, so the violations show how a schedule ended. */
const digits = ['t WHERE id = 1', 't WHERE id = 2', 'log'].flatMap((source, index) =>
  [0, 1, 2].map((digit) => ({
    name: `sum-${index}-is-${digit}`,
    sql: `SELECT 1 FROM ${source} HAVING sum(n) = ${digit}`,
    message: 'reached',
  })),
);

function scenarioOf(scripts: readonly (readonly string[])[]): string {
  return JSON.stringify({
    id: 'scripts',
    databases: { d: { schema } },
    actors: Object.fromEntries(scripts.map((_, index) => [`A${index}`, { database: 'd' }])),
    invariants: digits,
    steps: scripts.flatMap((script, index) => script.map((text) => ({ [`A${index}`]: text }))),
  });
}

const inTransaction = (modes: string, ...statements: string[]) => [`BEGIN ${modes}`, ...statements, 'COMMIT'];
const repeatableRead = 'ISOLATION LEVEL REPEATABLE READ';
const serializable = 'ISOLATION LEVEL SERIALIZABLE';
const add = (id: number) => `UPDATE t SET n = n + 1 WHERE id = ${id}`;
const copySum = (id: number) => `UPDATE t SET n = (SELECT sum(n) + 1 FROM t) WHERE id = ${id}`;
const logSum = 'INSERT INTO log SELECT sum(n) FROM t';

describe('the search finds the same ends with its caches as without them', () => {
  withSlowRows(it, { except: ['a snapshot'] }).each([
    ['a snapshot', [inTransaction(repeatableRead, 'SELECT 1', logSum), [add(1)]]],
    ['a concurrent update', [inTransaction(repeatableRead, add(1)), inTransaction(repeatableRead, add(1))]],
    ['write skew', [inTransaction(serializable, copySum(1)), inTransaction(serializable, copySum(2))]],
    [
      'a committed read-only transaction',
      [
        inTransaction(serializable, 'SELECT n FROM t WHERE id = 2', add(1)),
        [...inTransaction(serializable, add(2)), ...inTransaction(serializable, 'SELECT sum(n) FROM t')],
      ],
    ],
    ['a deferred constraint', [inTransaction('', logSum, add(1)), inTransaction('', logSum)]],
    [
      'a session lock that outlives a rollback',
      [
        ['BEGIN', 'SELECT pg_advisory_lock(1)', 'ROLLBACK', 'SELECT pg_advisory_unlock(1)'],
        [`${add(1)} AND pg_try_advisory_xact_lock(1)`, `${add(2)} AND pg_try_advisory_xact_lock(1)`],
      ],
    ],
    [
      'a cursor',
      [
        inTransaction(
          '',
          'DECLARE c CURSOR FOR SELECT * FROM t WHERE n = 0',
          'MOVE c',
          'UPDATE t SET n = 2 WHERE CURRENT OF c',
        ),
        [add(1)],
      ],
    ],
    ['currval', [["SELECT nextval('s')", "INSERT INTO log VALUES (currval('s'))"], ["SELECT nextval('s')"]]],
  ] as const)(
    '%s',
    async (_, scripts) => {
      const source = scenarioOf(scripts);
      const naive = await explored(source, noFaults, naively(server));
      const quick = await explored(source, noFaults, new CachingServer(server));
      expect([quick.ends, quick.findings, quick.refused.size]).toEqual([naive.ends, naive.findings, 0]);
      expect(naive.ends.length).toBeGreaterThan(1);
    },
    300_000,
  );
});

describe('a retry after 40001', () => {
  const consumerOf = (lines: readonly string[]) =>
    JSON.stringify({
      id: 'retry',
      databases: { d: { schema } },
      topics: { t: { partitions: 1, records: [{ value: { event_id: 'e1' } }] } },
      groups: { g: { topic: 't', reset: 'earliest' } },
      processes: { p: { program: 'handler', database: 'd', group: 'g', code: [...lines, 'commit offset'].join('\n') } },
      invariants: ['drained'],
      steps: [{ run: 'p' }],
    });

  it('needs no fault, and finishes the work', async () => {
    const source = consumerOf(inTransaction(repeatableRead, add(1)));
    const { ends, endless } = await explored(source, noFaults, new CachingServer(server), 2);
    expect([ends.map(({ violated }) => violated), endless]).toEqual([[[]], 0]);
  });

  it('ends even if the code fails every time', async () => {
    const source = consumerOf(['DO $$ BEGIN RAISE serialization_failure; END $$']);
    const { ends, endless } = await explored(source, noFaults, new CachingServer(server));
    expect([ends, endless]).toEqual([[{ violated: ['drained'], count: 1n }], 0]);
  });
});
