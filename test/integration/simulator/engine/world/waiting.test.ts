import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { openSharedServer } from '../../../../support/embedded-server.ts';
import { play, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const engines = new Map<string, DatabaseServer>();
beforeAll(async () => {
  engines.set('a server', await openSharedServer());
  engines.set('PGlite', openServer());
});
afterAll(async () => {
  for (const engine of engines.values()) await engine.close();
});

/** Both engines must give the same results. */
const names = ['a server', 'PGlite'];

function on(engine: string): DatabaseServer {
  return assertDefined(engines.get(engine), engine);
}

/** Three sessions of one database, whose table has one row. */
function shop(steps: string, rest = ''): string {
  return `id: shop
title: shop
teaches: shop
databases: {shop: {schema: "CREATE TABLE t(id text PRIMARY KEY, n int)", rows: {t: [[old, 0]]}}}
actors: {A: {database: shop}, B: {database: shop, memory: {seen: none}}, C: {sessions: {one: shop, two: shop}}}
${rest}
steps:
${steps}`;
}

/** Each operation that is or was blocked, with its step number, and every unmet expectation. */
function summaryOf({ trace }: Run): string[] {
  let step = 0;
  return trace.flatMap((event) => {
    if (event.kind === 'step-began') step = event.step;
    if (event.kind === 'expectation' && !event.met)
      return [`${step} ${event.subject}: expected ${event.expected.join()}, found ${event.found.join()}`];
    if (event.kind === 'step-skipped') return [`${step} skipped: ${event.why} ${event.subject}`];
    if (event.kind !== 'operation' || !(event.blockedBy || event.resumed !== undefined)) return [];
    const { actor, name, client, server: at, error, result, blockedBy, resumed, arrived } = event;
    const came = error?.code ?? (result?.kind === 'sql' ? result.tag : null);
    const how = blockedBy ? `by ${blockedBy.join(', ')}` : `in ${resumed}`;
    return [[step, actor, name, `${client}/${at}`, how, came, arrived ? 'later' : null].filter(Boolean).join(' ')];
  });
}

const insert = (id: string) => `INSERT INTO t VALUES ('${id}', 1)`;

describe.each(names)('a statement that waits, on %s', (engine) => {
  const rows: [what: string, steps: string, lines: string[]][] = [
    [
      'resumes when the other session commits, and its step is judged by the final result',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: ${insert('x')} ON CONFLICT DO NOTHING
    expect: {blocked: A, tag: INSERT 0 0, count: 0}
  - A: COMMIT
    expect: {resumed: {B: 0}}`,
      ['3 B sql waiting/blocked by A', '4 B sql ok/done in B INSERT 0 0 later'],
    ],
    [
      'resumes when the other session rolls back',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: ${insert('x')} ON CONFLICT DO NOTHING RETURNING id
    as: seen
    expect: {blocked: [A], rows: [[x]]}
  - A: ROLLBACK
    expect: {resumed: [B]}
  - B: INSERT INTO t VALUES (\${seen.first.id} || 'y', 2)
    expect: {count: 1}`,
      ['3 B sql waiting/blocked by A', '4 B sql ok/done in B INSERT 0 1 later'],
    ],
    [
      'resumes when the other actor crashes, its session is killed, or its connection is lost',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: ${insert('x')} ON CONFLICT DO NOTHING
  - crash: A
    expect: {resumed: {B: 1}}
  - C.one: BEGIN
  - C.one: ${insert('y')}
  - B: ${insert('y')}
    expect: {blocked: C.one}
  - kill-session: C.one
    expect: {resumed: {B: 1}}
  - restart: A
  - A: BEGIN
  - A: ${insert('z')}
  - B: ${insert('z')}
  - A: SELECT 1
    fault: {sql: lost-request}
    expect: {resumed: {B: 1}, client: no-reply}`,
      [
        '3 B sql waiting/blocked by A',
        '4 B sql ok/done in B INSERT 0 1 later',
        '7 B sql waiting/blocked by C.one',
        '8 B sql ok/done in B INSERT 0 1 later',
        '12 B sql waiting/blocked by A',
        '13 B sql ok/done in B INSERT 0 1 later',
      ],
    ],
    [
      'fails if the other session was first',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: ${insert('x')}
    expect: {blocked: A, error: "23505", constraint: t_pkey}
  - A: COMMIT
    expect: {resumed: [B]}`,
      ['3 B sql waiting/blocked by A', '4 B sql error/refused in B 23505 later'],
    ],
    [
      'blocks its own session, but not the other sessions of its actor',
      `  - A: BEGIN
  - A: ${insert('x')}
  - C.one: ${insert('x')}
  - C.one: SELECT 1
  - C.two: SELECT count(*) FROM t
    expect: {rows: [["1"]]}
  - A: ROLLBACK
    expect: {resumed: {C.one: 1}}
  - C.one: SELECT count(*) FROM t
    expect: {rows: [["2"]]}`,
      ['3 C sql waiting/blocked by A', '4 skipped: waiting C', '6 C sql ok/done in C.one INSERT 0 1 later'],
    ],
    [
      'ends with its session, and the client learns that the server has ended it',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: ${insert('x')}
    expect: {error: 57P01}
  - kill-session: B
  - A: COMMIT
    expect: {resumed: []}
  - B: SELECT count(*) FROM t
    expect: {rows: [["2"]]}`,
      ['3 B sql waiting/blocked by A', '4 B sql error/refused in B 57P01 later'],
    ],
    [
      'leaves nothing behind if its sender crashes',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: BEGIN
  - B: ${insert('y')}
  - B: ${insert('x')}
  - crash: B
  - A: COMMIT
    expect: {resumed: []}
  - A: SELECT id FROM t ORDER BY id
    expect: {rows: [[old], [x]]}`,
      ['5 B sql waiting/blocked by A'],
    ],
    // If A had changed the row, C could get it before B: a session that looks for the new version leaves the queue of
    // the old one.
    [
      'unblocks others when it resumes: a chain',
      `  - A: BEGIN
  - A: SELECT n FROM t WHERE id = 'old' FOR UPDATE
  - B: UPDATE t SET n = n + 10 WHERE id = 'old'
    expect: {blocked: A, count: 1}
  - C.one: UPDATE t SET n = n + 100 WHERE id = 'old'
    expect: {blocked: B, count: 1}
  - A: COMMIT
    expect: {resumed: {B: 1, C.one: 1}}
  - A: SELECT n FROM t
    expect: {rows: [["110"]]}`,
      [
        '3 B sql waiting/blocked by A',
        '4 C sql waiting/blocked by B',
        '5 B sql ok/done in B UPDATE 1 later',
        '5 C sql ok/done in C.one UPDATE 1 later',
      ],
    ],
    [
      'closes a cycle: it is the deadlock victim, and the other session resumes',
      `  - A: BEGIN
  - A: ${insert('x')}
  - B: BEGIN
  - B: ${insert('y')}
  - A: ${insert('y')}
    expect: {blocked: B, count: 1}
  - B: ${insert('x')}
    expect: {error: 40P01, resumed: {A: 1}, blocked: false}
  - A: COMMIT
  - B: COMMIT
    expect: {tag: ROLLBACK}`,
      ['5 A sql waiting/blocked by B', '6 A sql ok/done in A INSERT 0 1 later'],
    ],
    [
      'is reported as it is if the step expects something else',
      `  - A: BEGIN
  - A: ${insert('x')}
    expect: {blocked: B}
  - B: ${insert('x')}
    expect: {blocked: C.one}
  - A: COMMIT
    expect: {resumed: {B: 1}}`,
      [
        '2 blocked: expected B, found no',
        '3 B sql waiting/blocked by A',
        '3 blocked: expected C.one, found A',
        '4 B sql error/refused in B 23505 later',
        '4 resumed: expected B: 1, found B: 23505',
        '4 error: expected -, found 23505',
      ],
    ],
  ];
  test.each(rows)('%s', async (_, steps, lines) => {
    expect(summaryOf(await play(on(engine), shop(steps)))).toEqual(lines);
  });

  test('may stay blocked until the end, and the run names its session', async () => {
    const steps = `  - A: BEGIN\n  - A: ${insert('x')}\n  - B: ${insert('x')}\n    expect: {blocked: A}`;
    const run = await play(on(engine), shop(steps));
    expect(run.trace.at(-1)).toEqual({ kind: 'run-ended', unfinished: ['A', 'B'], blocked: ['B'] });
    expect(run.verdict).toBe('as-expected');
  });
});

describe.each(names)('a time limit that a transaction has set, on %s', (engine) => {
  const rows: [what: string, steps: string, ends: string[]][] = [
    [
      'ends a statement that waits for a lock, or for anything',
      `  - A: BEGIN
  - A: UPDATE t SET n = 1
  - B: BEGIN
  - B: SET LOCAL lock_timeout = '2s'
  - B: UPDATE t SET n = 2
    expect: {blocked: A, error: 55P03}
  - advance: 1999ms
  - advance: 1ms
  - B: ROLLBACK
  - B: BEGIN
  - B: SELECT set_config('statement_timeout', '1000', true), set_config('lock_timeout', '1min', true)
  - B: UPDATE t SET n = 2
    expect: {blocked: A, error: "57014"}
  - advance: 1h
  - A: COMMIT
    expect: {resumed: []}`,
      [],
    ],
    [
      'ends an idle session, and unblocks others',
      `  - A: BEGIN
  - A: SET LOCAL idle_in_transaction_session_timeout = '5s'
  - A: UPDATE t SET n = 1
  - B: UPDATE t SET n = n + 2 RETURNING n
    expect: {blocked: A, rows: [["2"]]}
  - advance: 4s
  - A: SELECT 1
  - advance: 4s
  - advance: 1s
    expect: {resumed: {B: 1}}
  - C.one: BEGIN
  - C.one: SELECT FROM t FOR UPDATE
  - B: BEGIN
  - B: SET LOCAL idle_in_transaction_session_timeout = '5s'
  - B: SELECT FROM t FOR UPDATE
    expect: {blocked: C.one}
  - advance: 10s
  - C.one: COMMIT
  - advance: 4s
  - B: COMMIT
  - A: COMMIT
    expect: {error: 25P03}
  - C.two: BEGIN
  - C.two: SET LOCAL transaction_timeout = '3s'
  - C.two: UPDATE t SET n = 9
  - advance: 2s
  - C.two: SELECT 1
  - advance: 1s
  - C.two: SELECT 1
    expect: {error: 25P04}
  - check: {tables: {shop.t: [[old, 2]]}}`,
      ['A  idle_in_transaction_session_timeout', 'C two transaction_timeout'],
    ],
    [
      'does not limit real time, ends with its savepoint and its transaction, and can be read',
      `  - A: BEGIN
  - A: UPDATE t SET n = 1
  - B: BEGIN
  - B: SET LOCAL lock_timeout = 1
  - B: UPDATE t SET n = n + 2
    expect: {blocked: A, count: 1}
  - A: COMMIT
  - B: COMMIT
  - B: BEGIN
  - B: SET LOCAL lock_timeout = '1h'
  - B: SAVEPOINT s
  - B: SET LOCAL lock_timeout = 1
  - B: SELECT current_setting('lock_timeout')
    expect: {rows: [[1ms]]}
  - B: ROLLBACK TO s
  - B: SHOW lock_timeout
    expect: {rows: [[1h]]}
  - B: COMMIT
  - B: SHOW lock_timeout
    expect: {rows: [["0"]]}
  - advance: 2h`,
      [],
    ],
  ];
  test.each(rows)('%s', async (_, steps, ends) => {
    const { trace, verdict } = await play(on(engine), shop(steps));
    const ended = trace.flatMap((event) =>
      event.kind === 'session-ended' ? [`${event.actor} ${event.session} ${event.timeout}`] : [],
    );
    expect([verdict, ended]).toEqual(['as-expected', ends]);
  });
});

describe.each(names)('a program that waits, on %s', (engine) => {
  test('pauses in its unit of work, and resumes after the step that releases the lock', async () => {
    const world = smallWorld(
      `  - publisher: {produce: e1}
  - A: BEGIN
  - A: INSERT INTO inbox VALUES ('e1')
  - run: p
    expect: {blocked: A, outcome: already-applied}
  - run: p
  - A: INSERT INTO history_events VALUES ('e1', 'k', 'open', 'resolved', now())
  - A: COMMIT
    expect: {resumed: {p: 0}}
  - check: {offsets: {g: {t: {0: 1}}}}`,
      'actors: {A: {database: history}}',
    );
    const run = await play(on(engine), world);
    expect(summaryOf(run)).toEqual([
      '4 p tryInbox waiting/blocked by A',
      '5 skipped: waiting p',
      '7 p tryInbox ok/done in p INSERT 0 0 later',
    ]);
  });
});

describe.each(names)('on %s, the statements that "each" sends after a wait', (engine) => {
  const unmet = async (steps: string) =>
    summaryOf(await play(on(engine), shop(steps))).filter((line) => line.includes('expected'));
  const insertEach = (values: string) => `
  - {C.one: "VALUES ${values}", as: ids}
  - C.one: INSERT INTO t VALUES (\${each.column1}, 1)
    each: ids`;

  test('must succeed like the first', async () => {
    const steps = `${insertEach("('a'), ('a')")}
    fault: {delay: 1s}
  - advance: 2s`;
    expect(await unmet(steps)).toEqual(['3 error: expected -, found 23505']);
  });

  test('count for their own step, not for the one that released the lock', async () => {
    const steps = `
  - C.two: BEGIN
  - C.two: INSERT INTO t VALUES ('a', 0)${insertEach("('a'), ('b')")}
    expect: {count: 2}
  - {C.two: ROLLBACK, expect: {tag: ROLLBACK}}`;
    expect(await unmet(steps)).toEqual([]);
  });
});
