import { afterAll, expect, test } from 'vitest';
import { FAULT_KINDS, SEARCH_FAULTS } from '../../../../src/common/model/fault.ts';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import { explored, naively, noFaults } from '../../../support/exhaustive.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());
const oneFault = { faults: FAULT_KINDS, maxFaults: 1, crashes: 1 };

const endpoint = (code: string) => `id: endpoint
databases: { d: { schema: CREATE TABLE t (n int PRIMARY KEY) } }
processes: { api: { program: endpoint, database: d, code: "${code}" } }
invariants: [once-per-fact: { table: d.t, fact: n, endpoint: api }]
steps: [{ run: api, request: { n: 1 } }]`;

const forwarder = (code: string) => `id: forwarder
databases: { d: { schema: CREATE TABLE t (n int) } }
topics: { in: { partitions: 1 }, out: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest, committed: { 0: 0 } } }
processes: { p: { program: handler, database: d, group: g, topic: out, code: "${code}" } }
invariants: [once-per-fact: { output: out, fact: event_id, topic: in }]
steps: [shop: { produce: { topic: in, value: { event_id: e1 } } }, run: p]`;

const twoDatabases = `id: join
databases:
  main: { schema: "CREATE TABLE t (n int); INSERT INTO t VALUES (0)" }
  cache: { schema: "CREATE TABLE t (n int)" }
actors:
  reader: { sessions: { db: main, cache: cache } }
  writer: { sessions: { db: main, cache: cache } }
invariants: [{ name: fresh, sql: "SELECT FROM cache.t c, main.t m WHERE c.n <> m.n", message: stale }]
steps:
  - { reader.db: SELECT n FROM t, as: n }
  - reader.cache: INSERT INTO t VALUES (\${n})
  - writer.db: UPDATE t SET n = 1
  - writer.cache: DELETE FROM t`;

/** The path through the code depends on a record's content. */
const recordsWithoutIds = `id: content
databases: { d: { schema: CREATE TABLE t (at int) } }
topics: { in: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest, committed: { 0: 0 } } }
processes:
  p: { program: handler, database: d, group: g, code: "SELECT WHERE :n = 2; if row; INSERT INTO t VALUES (:offset); end; commit offset" }
invariants: [{ name: one-first, sql: SELECT FROM t WHERE at = 0, message: two came first }]
steps:
  - a: { produce: { topic: in, value: { n: 1 } } }
  - b: { produce: { topic: in, value: { n: 2 } } }`;

const listener = (code: string, steps = '') => `id: listener
databases: { d: { schema: CREATE TABLE t (n int) } }
processes:
  api: { program: endpoint, database: d, code: "INSERT INTO t VALUES (:n) RETURNING pg_notify('work', '')" }
  worker: { program: poller, database: d, code: "${code}" }
invariants: [{ name: done, when: eventually, sql: SELECT FROM t, message: not done }]
steps: [{ run: api, request: { n: 1 } }, run: worker, ${steps}]`;

const caller = (call: string) =>
  forwarder(`${call}; commit offset`).replace(/invariants: .*/, 'invariants: [effect-once]');

const declaredInstances = `id: instances
databases: { d: { schema: CREATE TABLE t (n int) } }
processes: { api: { program: endpoint, instances: 2, database: d, code: "TABLE t; if no row; INSERT INTO t VALUES (:n); end" } }
invariants: [once-per-fact: { table: d.t, fact: n }]
steps: [{ run: api-1, request: { n: 1 } }, { run: api-1, request: { n: 1 } }]`;

test.each([
  ['requests that name only one of two instances', declaredInstances, noFaults, ['once-per-fact']],
  ['LISTEN after the poll', listener('DELETE FROM t; LISTEN work; wait for notification'), noFaults, ['done']],
  ['LISTEN before the poll', listener('LISTEN work; DELETE FROM t; wait for notification'), noFaults, []],
  ['a wait before the poll', listener('LISTEN work; wait for notification; DELETE FROM t'), noFaults, ['done']],
  ['a wait with a timeout', listener('DELETE FROM t; wait for notification or 5s', 'advance: 5s'), noFaults, []],
  ['an external call without a key', caller('effect charge'), oneFault, ['effect-once']],
  ['an external call with a key', caller('effect charge key :event_id'), oneFault, []],
  ['records without ids in either order', recordsWithoutIds, noFaults, ['one-first']],
  ['a response after the write', endpoint('INSERT INTO t VALUES (:n); respond'), oneFault, []],
  ['a response before the write', endpoint('respond; INSERT INTO t VALUES (:n)'), oneFault, ['once-per-fact']],
  [
    'a success after any error',
    endpoint('INSERT INTO t VALUES (:n); respond; on any error; respond'),
    oneFault,
    ['once-per-fact'],
  ],
  ['a send without faults', forwarder('send; commit offset'), noFaults, []],
  ['a send that a fault repeats', forwarder('send; commit offset'), oneFault, ['once-per-fact']],
  ['an invariant that joins two databases', twoDatabases, noFaults, ['fresh']],
])('the search agrees with an exhaustive run: %s', async (_, text, bound, violated) => {
  const naive = await explored(text, bound, naively(server));
  const { ends, findings } = await explored(text, bound, new CachingServer(server));
  expect([ends, findings]).toEqual([naive.ends, naive.findings]);
  expect(ends.flatMap((end) => end.violated)).toEqual(violated);
});

/** A job becomes due after a minute. A consumer with auto-commit then stores the event that the job sends. */
const delayedEvent = `id: delayed
databases:
  d:
    schema: CREATE TABLE jobs (event_id text, run_at timestamptz); INSERT INTO jobs VALUES ('e1', now() + interval '2 minutes')
  sink: { schema: CREATE TABLE t (event_id text PRIMARY KEY) }
topics: { out: { partitions: 1 } }
groups: { g: { topic: out, reset: earliest, committed: { 0: 0 } } }
processes:
  relay: { program: poller, database: d, topic: out, code: "DELETE FROM jobs WHERE run_at < now() RETURNING event_id; if row; send; end" }
  sink: { program: handler, database: sink, group: g, consumer: { enable.auto.commit: true }, code: "INSERT INTO t VALUES (:event_id) ON CONFLICT DO NOTHING" }
invariants: [{ name: stored, database: sink, sql: SELECT 1 WHERE NOT EXISTS (TABLE t), message: Missing., when: eventually }]
steps: [{ run: relay }]`;

test('the search agrees with an exhaustive run on late work and a shutdown', { tags: 'slow' }, async () => {
  const bound = { ...oneFault, faults: SEARCH_FAULTS };
  const naive = await explored(delayedEvent, bound, naively(server));
  const { ends } = await explored(delayedEvent, bound, new CachingServer(server));
  expect(ends).toEqual(naive.ends);
  expect(ends.map(({ violated }) => violated)).toEqual([[], ['stored']]);
});

test('the search accepts invalid SQL that a step declares', async () => {
  const text = `id: declared
databases: { d: { schema: CREATE TABLE t (n int) } }
processes: { api: { program: endpoint, database: d, code: SELECT nope } }
actors: { A: { database: d } }
steps:
  - { run: api, request: { n: 1 }, expect: { error: 42703 } }
  - { A: TABLE nope, expect: { error: 42P01 } }`;
  expect((await explored(text, noFaults, new CachingServer(server))).ends).toMatchObject([{ violated: [] }]);
});

test('the search stops at invalid SQL, even if only a fault leads to it', async () => {
  const text = endpoint('INSERT INTO t VALUES (:n); respond; on any error; SELECT nope');
  await expect(explored(text, oneFault, new CachingServer(server))).rejects.toMatchObject({
    subject: 'api',
    problem: { kind: 'postgres', message: 'column "nope" does not exist' },
  });
});
