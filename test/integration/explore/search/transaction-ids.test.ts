import { afterAll, expect, test } from 'vitest';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import type { FaultBound } from '../../../../src/explore/search/bound.ts';
import { explored, naively, noFaults } from '../../../support/exhaustive.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

const server = openServer();
afterAll(() => server.close());

const oneCrash: FaultBound = { faults: ['crash-after'], maxFaults: 1, crashes: 1 };
const horizon = 'pg_snapshot_xmin(pg_current_snapshot())';

const oneWriter = `[fast: INSERT INTO outbox (n) VALUES (1)]`;
const twoWriters = `[fast: INSERT INTO outbox (n) VALUES (1), slow: INSERT INTO outbox (n) VALUES (2)]`;

/** The relay moves its cursor to the first row that `query` returns, and records that row as seen. */
const cursor = (query: string, position: string, steps: string, type = 'xid8') => `id: cursor
databases:
  d:
    schema: |
      CREATE TABLE outbox (id bigserial, tx xid8 DEFAULT pg_current_xact_id(), n int);
      CREATE TABLE bookmark AS SELECT '0'::${type} AS last, '{}'::int[] AS seen;
actors: { slow: { database: d }, fast: { database: d } }
processes:
  relay:
    program: poller
    database: d
    code: "${query} LIMIT 1; if row; UPDATE bookmark SET last = ${position}, seen = seen || :n::int; end"
invariants:
  - { name: lost, when: eventually, sql: "SELECT FROM outbox, bookmark WHERE n <> ALL (seen)", message: lost }
  - { name: repeated, sql: "SELECT FROM bookmark, unnest(seen) n GROUP BY n HAVING count(*) > 1", message: repeated }
steps: ${steps}`;

const byTransaction = (column: string, guard: string, steps: string) =>
  cursor(`SELECT n, ${column} FROM outbox, bookmark WHERE tx > last AND ${guard} ORDER BY outbox.tx`, ':tx', steps);

const asNumber = cursor(
  `SELECT n, tx::text::bigint + 1 AS next FROM outbox, bookmark WHERE tx::text::bigint >= last AND tx < ${horizon} ORDER BY tx`,
  ':next',
  oneWriter,
  'bigint',
);

/** Equal rows can hold ids in either order, whichever of them appears first. */
const idOrder = `id: order
databases: { d: { schema: "CREATE TABLE t (tx xid8 DEFAULT pg_current_xact_id(), n int)" } }
actors: { slow: { database: d }, fast: { database: d } }
invariants: [{ name: reversed, sql: "SELECT FROM t a, t b WHERE a.n < b.n AND a.tx > b.tx", message: reversed }]
steps:
  - fast: INSERT INTO t (n) VALUES (1)
  - slow: BEGIN
  - slow: SELECT FROM pg_current_xact_id()
  - slow: INSERT INTO t (n) SELECT count(*) + 1 FROM t
  - slow: COMMIT`;

/** The horizon is the id of an open or a future transaction, whose row `>` skips. */
const pastHorizon = (operator: string) => `id: watermark
databases:
  d:
    schema: |
      CREATE TABLE outbox (tx xid8 DEFAULT pg_current_xact_id(), n int);
      CREATE TABLE bookmark (last xid8);
actors: { fast: { database: d }, reader: { database: d } }
invariants:
  - name: lost
    sql: SELECT FROM outbox, bookmark WHERE tx = last AND NOT tx ${operator} last
    message: lost
steps:
  - { reader: "SELECT ${horizon}", as: horizon }
  - reader: INSERT INTO bookmark VALUES (\${horizon})
  - fast: INSERT INTO outbox (n) VALUES (1)`;

const optimisticLock = (condition: string) => `id: versions
databases: { d: { schema: "CREATE TABLE t AS SELECT 0 AS n; CREATE TABLE done (who text)" } }
processes:
  api:
    program: endpoint
    instances: 2
    database: d
    code: |
      SELECT n, xmin AS version FROM t
      WITH changed AS (UPDATE t SET n = :n + 1 WHERE ${condition} RETURNING 1) INSERT INTO done SELECT :id FROM changed
invariants:
  - { name: lost, sql: "SELECT FROM t WHERE n = 0 OR n <> (SELECT count(*) FROM done)", message: lost }
steps: [{ run: api-1, request: { id: a } }, { run: api-2, request: { id: b } }]`;

/** Both outcomes of the transaction leave the same rows. */
const status = `id: status
databases: { d: { schema: CREATE TABLE t (status text) } }
processes:
  api:
    program: endpoint
    database: d
    code: "BEGIN; SELECT pg_current_xact_id() AS tx; COMMIT; on any error; INSERT INTO t SELECT pg_xact_status(:tx)"
invariants: [{ name: aborted, sql: "SELECT FROM t WHERE status = 'aborted'", message: aborted }]
steps: [{ run: api, request: { id: a } }]`;
const lostMessage: FaultBound = { faults: ['lost-reply', 'lost-request'], maxFaults: 1, crashes: 0 };

const cases = [
  { name: 'a cursor below the horizon', text: byTransaction('tx', `tx < ${horizon}`, twoWriters), violated: [] },
  { name: 'a cursor without the horizon', text: byTransaction('tx', 'true', twoWriters), violated: ['lost'] },
  { name: 'a cursor read as text', text: byTransaction('tx::text', `tx < ${horizon}`, oneWriter), violated: [] },
  { name: 'a cursor stored as a number', text: asNumber, violated: [] },
  {
    name: 'a cursor and a crash',
    text: byTransaction('tx', `tx < ${horizon}`, oneWriter),
    bound: oneCrash,
    violated: [],
  },
  { name: 'an early id that commits late', text: idOrder, violated: ['reversed'] },
  { name: 'a stored horizon with >', text: pastHorizon('>'), violated: ['lost'] },
  { name: 'a stored horizon with >=', text: pastHorizon('>='), violated: [] },
  { name: 'an optimistic lock on xmin', text: optimisticLock('xmin = :version'), violated: [] },
  { name: 'an unused xmin', text: optimisticLock('true'), violated: ['lost'] },
  { name: 'the status of a transaction', text: status, bound: lostMessage, violated: ['aborted'] },
];

withSlowRows(test, { except: ['a cursor read as text', 'a stored horizon with >', 'an optimistic lock on xmin'] }).each(
  cases,
)('the search agrees with an exhaustive run: $name', async ({ text, bound = noFaults, violated }) => {
  const naive = await explored(text, bound, naively(server));
  const { ends } = await explored(text, bound, new CachingServer(server));
  expect(ends).toEqual(naive.ends);
  expect(ends.flatMap((end) => end.violated)).toEqual(violated);
});
