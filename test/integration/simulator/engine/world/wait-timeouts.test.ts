import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DatabaseServer } from '../../../../../src/servers/postgres/database.ts';
import { StepRefused } from '../../../../../src/simulator/engine/step-runner.ts';
import { openSharedServer } from '../../../../support/embedded-server.ts';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const update = (id: number) => `UPDATE t SET n = n + 1 WHERE id = ${id}`;
const define = (body: string, clause = '') =>
  `CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql ${clause} AS $$ BEGIN ${body}; END $$`;
const limit = (actor: string, value: string, kind = 'lock') => `${actor}: SET LOCAL ${kind}_timeout = '${value}'`;
const cycle = (gap: string) => [`A: ${update(2)}`, `advance: ${gap}`, `B: ${update(1)}`];
const call = ['B: SELECT f()', 'advance: 2h', 'A: COMMIT'];
const timed = define(update(1), "SET lock_timeout = '1h'");
/** B waits 2 s for row 1, and then for a lock that C holds. */
const waitTwice = (setting: string, secondWait: string) => [
  'C: SELECT pg_advisory_lock(75075)',
  setting,
  'B: SELECT pg_advisory_xact_lock(75075) FROM (SELECT FROM t WHERE id = 1 FOR UPDATE) locked',
  'advance: 2s',
  'A: COMMIT',
  `advance: ${secondWait}`,
  'C: SELECT pg_advisory_unlock(75075)',
];
const catching = (condition: string) => define(`${update(1)}; EXCEPTION WHEN ${condition} THEN NULL`);

/** A holds row 1, and B holds row 2. A result is the errors of the run, or the reason why it was refused. */
const cases: [what: string, code: string, steps: string[], result: string, resultOnServer?: string][] = [
  [
    'both sessions of a deadlock time out early',
    '',
    [limit('A', '500ms'), limit('B', '500ms'), ...cycle('100ms')],
    'A 55P03',
  ],
  ['only the first waiter does', '', [limit('A', '2s'), ...cycle('1500ms')], 'A 55P03'],
  ['only the second waiter does', '', [limit('B', '900ms', 'statement'), ...cycle('2s')], 'B 57014'],
  ['the first waiter checks before that timeout', '', [limit('B', '500ms'), ...cycle('800ms')], 'A 40P01'],
  ['long timeouts leave a deadlock alone', '', [limit('A', '5s'), limit('B', '5s'), ...cycle('2s')], 'B 40P01'],
  [
    'a function has a timeout in a deadlock',
    timed.replace('1h', '900ms'),
    [`A: ${update(2)}`, 'advance: 2s', 'B: SELECT f()'],
    'B 55P03',
    'server-timeout',
  ],
  ['a function has a timeout', timed, call, 'B 55P03'],
  ['it gets the lock in time', timed, call.with(1, 'advance: 59m'), ''],
  ['it turns the timeout off', timed.replace('1h', '0'), [limit('B', '2s'), ...call], ''],
  [
    'its body sets the timeout',
    define(`SET LOCAL lock_timeout = '1h'; ${update(1)}`),
    call,
    'B 55P03',
    'server-timeout',
  ],
  [
    'it sets one for the transaction',
    define("SET LOCAL lock_timeout = '1h'"),
    call.toSpliced(1, 0, `B: ${update(1)}`),
    'B 55P03',
  ],
  ['it catches the timeout', catching('lock_not_available'), [limit('B', '1s'), ...call], '', 'server-timeout'],
  ['it catches another error', catching('unique_violation'), [limit('B', '1s'), ...call], 'B 55P03'],
  [
    'it catches only a cancellation',
    catching('query_canceled'),
    [limit('B', '1s'), ...call],
    'B 55P03',
    'server-timeout',
  ],
  ['it catches a statement timeout', catching('query_canceled'), [limit('B', '1s', 'statement'), ...call], ''],
  [
    'a second wait has another timeout',
    timed,
    ['C: SELECT pg_advisory_lock(75075)', 'B: SELECT f(), pg_advisory_xact_lock(75075)', 'A: COMMIT', 'advance: 2h'],
    '',
    'server-timeout',
  ],
  ['each lock has its own timer', '', waitTwice(limit('B', '3s'), '2999ms'), ''],
  ['the timer of the second lock expires', '', waitTwice(limit('B', '3s'), '3s'), 'B 55P03'],
  ['a statement has one timer for all locks', '', waitTwice(limit('B', '3s', 'statement'), '1s'), 'B 57014'],
  [
    'a deadlock uses the timer of the second lock',
    '',
    ['C: BEGIN', ...waitTwice(limit('B', '2500ms'), '100ms').slice(0, -1), `C: ${update(2)}`],
    'C 40P01',
  ],
  [
    'a caught lock timeout does not restart the statement timeout',
    define(`${update(1)}; EXCEPTION WHEN lock_not_available THEN ${update(1)}`),
    [limit('B', '2s'), limit('B', '3s', 'statement'), ...call],
    'B 57014',
    'server-timeout',
  ],
];

describe.each(['a server', 'PGlite'])('timeouts on %s', (engine) => {
  let server: DatabaseServer;
  beforeAll(async () => {
    server = engine === 'PGlite' ? openServer() : await openSharedServer();
  });
  afterAll(() => server.close());

  test.for(cases)('%s', async ([, code, steps, result, resultOnServer = result]) => {
    const allSteps = ['A: BEGIN', 'B: BEGIN', `A: ${update(1)}`, `B: ${update(2)}`, ...steps];
    const text = `id: timeouts
databases: {d: {schema: "CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0), (2, 0); ${code}"}}
actors: {A: {database: d}, B: {database: d}, C: {database: d}}
steps:
${allSteps.map((step) => `  - ${step}`).join('\n')}`;
    const found = await play(server, text).then(
      ({ trace }) =>
        trace
          .flatMap((event) => {
            if (event.kind === 'run-stopped') return event.why;
            return event.kind === 'operation' && event.error ? `${event.actor} ${event.error.code}` : [];
          })
          .join(),
      (error: unknown) => (error instanceof StepRefused ? error.unsupported.reason : error),
    );
    expect(found).toBe(engine === 'PGlite' ? result : resultOnServer);
  });
});
