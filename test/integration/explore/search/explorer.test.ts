import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FAULT_KINDS } from '../../../../src/common/model/fault.ts';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import type { FaultBound } from '../../../../src/explore/search/bound.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { consumer, outbox, steps } from '../../../support/actor-services.ts';
import { explored, naively, noFaults } from '../../../support/exhaustive.ts';
import {
  copiedOnce,
  copySteps,
  inTransaction,
  kafkaWorld,
  produce,
  rightCopier,
} from '../../../support/kafka-services.ts';
import { smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import * as timed from '../../../support/timed-scenarios.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

/** The number of ways to interleave sequences of these lengths. */
function multinomial(...counts: readonly number[]): bigint {
  const factorial = (count: number) =>
    Array.from({ length: count }, (_, index) => BigInt(index + 1)).reduce((a, b) => a * b, 1n);
  return counts.reduce(
    (sum, count) => sum / factorial(count),
    factorial(counts.reduce((sum, count) => sum + count, 0)),
  );
}

const actors = `id: actors
title: actors
teaches: actors
databases: {d: {schema: "CREATE TABLE t (n int)"}}
actors: {A: {database: d}, B: {database: d}, C: {database: d}}
steps:
  - A: SELECT 1
  - B: SELECT 2
  - A: SELECT 3
  - C: SELECT 4
  - A: SELECT 5
  - B: SELECT 6`;

/** Two consumers with a topic each. Each begins, marks, saves, commits, and commits the offset of one event. */
const apart = `id: apart
title: apart
teaches: apart
databases: {one: {schema: history}, two: {schema: history}}
topics: {t: {partitions: 1}, u: {partitions: 1}}
events:
  e1: {topic: t, value: {event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}}
  e2: {topic: u, value: {event_id: e2, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}}
groups: {g: {topic: t, reset: earliest}, h: {topic: u, reset: earliest}}
processes:
  p: {program: history, group: g, database: one}
  q: {program: history, group: h, database: two}
steps:
  - A: {produce: e1}
  - A: {produce: e2}`;

/** Two sessions insert the same key, so one waits until the other ends. */
const waiting = `id: waiting
title: waiting
teaches: waiting
databases: {d: {schema: "CREATE TABLE t (id int PRIMARY KEY)"}}
actors: {A: {database: d}, B: {database: d}}
steps:
  - A: BEGIN
  - A: INSERT INTO t VALUES (1)
  - A: ROLLBACK
  - B: BEGIN
  - B: INSERT INTO t VALUES (1)
  - B: COMMIT`;

/** One session makes writes that its replies do not reveal, and another one reads. */
const unseen = (write: string) => `id: unseen
title: unseen
teaches: unseen
databases:
  d:
    schema: |
      CREATE TABLE stock (n int);
      CREATE TABLE inbox (id text PRIMARY KEY);
      CREATE FUNCTION take() RETURNS int LANGUAGE sql AS 'UPDATE stock SET n = n - 1 RETURNING n';
    rows: {stock: [[5]], inbox: [[e1]]}
actors: {A: {database: d}, B: {database: d}}
invariants: [{name: taken, database: d, sql: SELECT n FROM stock WHERE n <> 4, message: not taken}]
steps:
  - A: BEGIN
  - A: ${write}
  - B: SELECT n FROM stock
  - A: COMMIT`;

/** One session has only read a table, and another one truncates it. */
const emptied = `id: emptied
title: emptied
teaches: emptied
databases: {d: {schema: "CREATE TABLE t (id int)", rows: {t: [[1]]}}}
actors: {A: {database: d}, B: {database: d}}
steps:
  - A: BEGIN
  - A: SELECT count(*) FROM t
  - A: COMMIT
  - B: TRUNCATE t`;

/** A relay that finds its rows unpublished again and again. */
const again = `id: again
title: again
teaches: again
databases:
  d:
    schema: |
      CREATE TABLE outbox (seq int PRIMARY KEY, event_id text, ticket_id text, payload text, published_at timestamptz);
      CREATE FUNCTION unmark() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.published_at := NULL; RETURN NEW; END';
      CREATE TRIGGER unmark BEFORE UPDATE ON outbox FOR EACH ROW EXECUTE FUNCTION unmark();
    rows: {outbox: [[1, e1, k, '{"event_id": "e1"}', null]]}
    roles: {source: {table: outbox, event: event_id, pending: published_at}}
topics: {t: {partitions: 1}}
processes: {relay: {program: relay, database: d, topic: t}}
steps:
  - run: relay`;

const oneEvent = smallWorld(
  '  - publisher: {produce: e1}',
  'invariants: [one-row-per-event, no-lost-event, honest-outcome]',
);

describe('an exploration', () => {
  it('runs the scripts of actors in every order', async () => {
    const { ends } = await explored(actors, noFaults, new CachingServer(server));
    expect(ends).toEqual([{ violated: [], count: multinomial(3, 2, 1) }]);
  });

  it('interleaves two processes in every way', async () => {
    const { ends, states } = await explored(apart, noFaults, new CachingServer(server));
    // Each has six operations. The second event arrives after the first consumer has done none, one, two, and so on.
    const ways = Array.from({ length: 7 }, (_, done) => multinomial(6 - done, 6));
    expect(ends).toEqual([{ violated: [], count: ways.reduce((sum, count) => sum + count) }]);
    expect(states).toBe(1 + 7 + 7 * 7);
  });

  it('blocks a session that truncates a table which another session has read', async () => {
    const naive = await explored(emptied, noFaults, naively(server));
    const quick = await explored(emptied, noFaults, new CachingServer(server));
    expect([quick.ends, quick.findings, quick.refused.size]).toEqual([naive.ends, naive.findings, 0]);
    expect(quick.ends).toEqual([{ violated: [], count: 4n }]);
  });

  it('abandons a schedule that never ends', async () => {
    const { endless, ends } = await explored(again, noFaults, new CachingServer(server));
    expect([endless, ends]).toEqual([1, []]);
  });

  withSlowRows(it, { except: ['two sessions, of which one waits', 'a function that writes'] }).each([
    ['two sessions, of which one waits', waiting, 1, noFaults, 14n],
    ['a function that writes', unseen('SELECT take()'), 1, noFaults, 4n],
    [
      'a write next to an INSERT that does nothing',
      unseen("WITH took AS (UPDATE stock SET n = n - 1) INSERT INTO inbox VALUES ('e1') ON CONFLICT DO NOTHING"),
      1,
      noFaults,
      4n,
    ],
    ['one consumer, one fault of every kind', oneEvent, 1, { faults: FAULT_KINDS, maxFaults: 1, crashes: 1 }, 41n],
    ['two consumers of one event, no fault', oneEvent, 2, noFaults, 334n],
  ] as const)(
    'matches an exhaustive run of all schedules on PostgreSQL: %s',
    async (_, world, processes, bound, count) => {
      // Hundreds of schedules are run on cached replies, which caching-server.test.ts compares with PostgreSQL's.
      const postgres = count > 100n ? new CachingServer(server) : server;
      const naive = await explored(world, bound, naively(postgres), processes);
      const quick = await explored(world, bound, new CachingServer(server), processes);
      expect([quick.ends, quick.findings]).toEqual([naive.ends, naive.findings]);
      expect(naive).toMatchObject({ ends: [{ violated: [], count }], played: Number(count) });
      expect(quick.played).toBeLessThanOrEqual(naive.played);
    },
    300_000,
  );

  withSlowRows(it, { except: ['a writer and a relay'] }).each([
    ['an inbox consumer', consumer(steps.inbox), FAULT_KINDS, 1],
    ['a consumer without an inbox', consumer([steps.fetch, steps.save, steps.commitOffset], 2), ['lost-reply'], 2],
    ['a writer and a relay', outbox([steps.write, steps.poll, steps.mark, steps.send]), ['crash-after', 'delay'], 1],
  ] as const)('matches an exhaustive run of all actor schedules: %s', async (_, world, faults, maxFaults) => {
    const bound = { faults, maxFaults, crashes: maxFaults };
    const naive = await explored(world, bound, naively(new CachingServer(server)));
    const quick = await explored(world, bound, new CachingServer(server));
    expect([quick.ends, quick.findings, quick.endless]).toEqual([naive.ends, naive.findings, 0]);
    expect(quick.states).toBeLessThan(naive.states);
  });

  const crash: FaultBound = { faults: ['crash-after'], maxFaults: 1, crashes: 1 };

  const { fetch, save, commitOffset } = copySteps;
  const reader = ['P: init-transactions', ...inTransaction(1, 'abort'), produce(2), fetch, save, commitOffset];
  const retry = 'publisher: { produce: { topic: retry, value: { event_id: e9 } } }';
  const inTopic = 'C: { commit-offset: { topic: "${r.topic}", partition: 0, offset: "${r.next}" } }';

  withSlowRows(it, { except: ['a pause'] }).each([
    ['a copier', kafkaWorld(copiedOnce, [produce(1), ...rightCopier]), { ...crash, faults: ['crash-after', 'delay'] }],
    [
      'a transaction timeout',
      kafkaWorld(copiedOnce, [produce(1), ...rightCopier, 'advance: 40s', 'advance: 40s']),
      noFaults,
    ],
    ['fencing', kafkaWorld(copiedOnce, [produce(1), ...rightCopier, 'D: init-transactions']), noFaults],
    ['read_committed', kafkaWorld('no-phantom-event, no-lost-event', reader), noFaults],
    ['read_uncommitted', kafkaWorld('no-phantom-event', reader, { isolation: 'read_uncommitted' }), noFaults],
    ['a pause', kafkaWorld('no-lost-event', [produce(1), 'C: pause', 'C: resume', fetch, save, commitOffset]), crash],
    [
      'several topics',
      kafkaWorld('one-row-per-event', [produce(1), retry, fetch, save, inTopic], { group: 'topics: [in, retry]' }),
      crash,
    ],
    [
      'compaction',
      kafkaWorld(
        'no-lost-event',
        [produce(1), produce(2), 'advance: 2m', produce(3), 'advance: 1m', fetch, save, 'C: { commit-offset: 3 }'],
        {
          topic: 'config: { cleanup.policy: compact, segment.ms: 1m }',
        },
      ),
      noFaults,
    ],
  ] as const)(
    'matches an exhaustive run of all schedules with %s',
    async (_, world, bound) => {
      const naive = await explored(world, bound, naively(new CachingServer(server)));
      const quick = await explored(world, bound, new CachingServer(server));
      expect([quick.ends, quick.findings, quick.endless, quick.refused.size]).toEqual([
        naive.ends,
        naive.findings,
        0,
        0,
      ]);
      expect(quick.states).toBeLessThan(naive.states);
    },
    300_000,
  );

  it('puts the advances between any two steps, in their order', async () => {
    const { ends } = await explored(timed.clocks, noFaults, new CachingServer(server));
    // The first advance comes before BEGIN, and the second at one of three places after it.
    expect(ends).toEqual([
      { violated: [], count: multinomial(4, 2) - 3n },
      { violated: ['apart'], count: 3n },
    ]);
  });

  // Hundreds of schedules are run on cached replies, and the others on PostgreSQL itself.
  withSlowRows(it, { except: ['the clocks of SQL'] }).each([
    ['the clocks of SQL', timed.clocks, noFaults, false],
    ['a lease', timed.lease(false, ['1m']), noFaults, false],
    ['a lease after a crash', timed.leasingRelay('30s'), crash, true],
    ['a cleanup', timed.inbox(['advance: 3h', timed.clean]), noFaults, true],
    ['an idle timeout', timed.inbox(['advance: 6s', 'advance: 6s'], timed.ignoredIdleTimeout), noFaults, false],
    ['a lock timeout', timed.lockWait(timed.takeOneOrGoOn, ['2s']), noFaults, true],
    ['a lock timeout for each of two locks', timed.twoLockWaits, noFaults, false],
    ['a session timeout', timed.zombie(false, '1m'), noFaults, true],
    ['auto-commit', timed.autoCommit(['3s', '3s']), crash, true],
    ['retention', `${timed.retention('inbox', '1d', 'latest')}  - advance: 7d`, crash, true],
  ] as const)(
    'matches an exhaustive run of all schedules that advance the clock: %s',
    async (_, world, bound, isCached) => {
      const naive = await explored(world, bound, naively(isCached ? new CachingServer(server) : server));
      const quick = await explored(world, bound, new CachingServer(server));
      expect([quick.ends, quick.findings, quick.unavoidable, quick.refused.size]).toEqual([
        naive.ends,
        naive.findings,
        naive.unavoidable,
        0,
      ]);
    },
  );
});
