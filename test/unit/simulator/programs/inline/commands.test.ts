import { afterAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import { insertBefore, runManually } from '../../../../../src/explore/stepping/manual-run.ts';
import { findStops } from '../../../../../src/explore/stepping/stops.ts';
import type { TraceEvent } from '../../../../../src/simulator/trace/event.ts';
import { groupBySteps } from '../../../../../src/simulator/trace/steps.ts';
import { loadValidScenario, play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const scenarioWith = (code: string, steps: string, program = 'poller') => `id: commands
databases: { d: { schema: "CREATE TABLE jobs (id int); INSERT INTO jobs VALUES (1), (2)" } }
topics: { t: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: t, reset: earliest } }
processes: { p: { program: ${program}, database: d, code: "${code.replaceAll('|', '\\n')}"${program === 'handler' ? ', group: g' : ''} } }
actors: { A: { database: d } }
steps: [${steps}]
`;

function describeEvent(event: TraceEvent): string[] {
  if (['notified', 'still-asleep', 'code-failed', 'step-skipped', 'fault-unfired'].includes(event.kind))
    return [event.kind];
  if (event.kind === 'effect-done') return [`${event.effect}(${event.event})`];
  if (event.kind === 'concluded') return [event.outcome];
  if (event.kind !== 'operation' || event.actor !== 'p') return [];
  return [`${event.codeLine ?? event.name}${event.client === 'ok' ? '' : '!'}`];
}

/** For each step, the lines that `p` ran, and what else happened. `!` marks a failed operation. */
function summarize(trace: readonly TraceEvent[]): string {
  return groupBySteps(trace)
    .map(({ events }) => events.flatMap(describeEvent).join(' ') || '-')
    .join(' / ');
}

const timeline = async (source: string) => summarize((await play(server, source)).trace);

describe('wait for notification', () => {
  const code = 'LISTEN work|SELECT 1|wait for notification';
  const idle = '{ run: p, until: idle }';

  test.each([
    ['ends on a notification', `${idle}, A: NOTIFY work, ${idle}`, '1 2 3 / notified / 1 2 3'],
    ['misses an earlier one', `A: NOTIFY work, ${idle}, run: p`, '- / 1 2 3 / still-asleep'],
    ['ignores commits and time', 'run: p, A: DELETE FROM jobs, advance: 9d, run: p', '1 2 3 / - / - / still-asleep'],
    [
      'takes all that arrived during the work',
      `{ run: p, until: wait }, A: NOTIFY work, A: NOTIFY work, ${idle}`,
      '1 2 / notified / notified / 3 1 2 3',
    ],
    ['ends when the session is killed', `run: p, kill-session: p, A: NOTIFY work, ${idle}`, '1 2 3 / - / - / 1! 1 2 3'],
    [
      'can lose its connection',
      '{ run: p, fault: { wait: lost-reply } }, A: NOTIFY work, run: p',
      '1 2 3! / - / 1 2 3',
    ],
    [
      'starts from the top after a crash',
      'run: p, crash: p, A: NOTIFY work, restart: p, run: p',
      '1 2 3 / - / - / - / 1 2 3',
    ],
  ])('%s', async (_, steps, expected) => {
    expect(await timeline(scenarioWith(code, steps))).toBe(expected);
  });

  test('ends at its timeout, and continues on the next line', async () => {
    const steps = 'run: p, advance: 4s, run: p, advance: 1s, run: p';
    expect(await timeline(scenarioWith(`${code} or 5s|SELECT 2`, steps))).toBe('1 2 3 / - / still-asleep / - / 4');
  });

  test('gets nothing inside a transaction', async () => {
    const source = scenarioWith('LISTEN work|BEGIN|wait for notification|COMMIT', 'run: p, A: NOTIFY work, run: p');
    expect(await timeline(source)).toBe('1 2 3 / - / still-asleep');
  });

  test('outlasts the drain and the recovery', async () => {
    const invariant = "invariants: [{ name: done, when: eventually, sql: 'SELECT now() FROM jobs', message: left }]";
    expect(await timeline(scenarioWith(code, 'run: p, freeze: p') + invariant)).toBe('1 2 3 / - / still-asleep');
  });
});

test.each([
  [
    'a key applies a call once',
    'effect pay key :event_id',
    '{ run: p, fault: { effect: lost-reply } }, run: p',
    'fetch pay(e1) 1! unknown / fetch 1 applied',
  ],
  [
    'each service has its own keys',
    'effect pay key :event_id|effect mail key :event_id',
    'run: p',
    'fetch pay(e1) 1 mail(e1) 2 applied',
  ],
  ['a missing key is bad data', 'effect pay key :nope|on bad data|SELECT 1', 'run: p', 'fetch code-failed 3 applied'],
  [
    'a record can fan out',
    'TABLE jobs|for each row|effect mail|end',
    'run: p',
    'fetch 1 mail(e1/1) 3 mail(e1/2) 3 applied',
  ],
  [
    'an actor shares the keys',
    'effect pay key :event_id',
    'A: { effect: { name: pay, event: e1, key: e1 } }, run: p',
    'pay(e1) / fetch 1 applied',
  ],
  ['fail rolls back', 'BEGIN|fail|COMMIT', 'run: p', 'fetch 1 code-failed rollback unknown'],
  [
    'fail in a section passes the error on',
    'fail|on error P0001|SELECT 1|fail',
    'run: p',
    'fetch code-failed 3 code-failed unknown',
  ],
  [
    'a section handles only its codes',
    'SELECT 1|on error 40P01|SELECT 2|on error 55P03, 40001|SELECT 3',
    '{ run: p, fault: { line: 1, error: 53200 } }, { run: p, fault: { line: 1, error: 40001 } }',
    'fetch 1! unknown / fetch 1! 5 applied',
  ],
  ['NOTIFY does not affect "if row"', 'SELECT 1|NOTIFY work|if row|SELECT 2|end', 'run: p', 'fetch 1 2 4 applied'],
])('%s', async (_, code, steps, expected) => {
  expect(await timeline(scenarioWith(code, steps, 'handler'))).toBe(expected);
});

test.each([
  ['SELECT 7 AS id|SELECT 8 AS id|effect pay', 'poller', 'run: p', '1 2 pay(7) 3'],
  ['TABLE jobs|for each row|effect pay|end', 'poller', 'run: p', '1 pay(1) 3 pay(2) 3'],
  ['SELECT 1|effect pay', 'poller', 'run: p', '1 pay(null) 2'],
  ['SELECT 8 AS id|effect pay', 'endpoint', '{ run: p, request: { b: 2, a: 1 } }', '1 pay(a=1,b=2) 2'],
])('a call belongs to its job or request: %s', async (code, program, steps, expected) => {
  expect(await timeline(scenarioWith(code, steps, program))).toBe(expected);
});

describe('a line', () => {
  const code = 'SELECT id|FROM jobs|for each row|SELECT 1|SELECT 2|end|on any error|SELECT 3';
  const cases = [
    ['until: { line: 5 }', '1 4'],
    ['until: { line: 5, occurrence: 2 }', '1 4 5 4'],
    ['fault: { line: 2, kind: crash-after }', '1!'],
    ['fault: [{ line: 4, error: 40001, occurrence: 2 }, { line: 8, kind: lost-reply }]', '1 4 5 4! 8!'],
  ];

  test.each([
    ...cases,
    ['until: { line: 8 }', '1 4 5 4 5 step-skipped'],
    ['fault: { line: 8, kind: crash-after }', '1 4 5 4 5 fault-unfired'],
  ])('%s', async (keys, expected) => {
    expect(await timeline(scenarioWith(code, `{ run: p, ${keys} }`))).toBe(expected);
  });

  test.each(cases)('keeps its meaning when a step is split: %s', async (keys, expected) => {
    const source = scenarioWith(code, `{ run: p, ${keys} }`);
    const scenario = loadValidScenario(source);
    const { trace, branch } = await play(server, source);
    for (const stop of findStops(trace)) {
      const steps = assertDefined(insertBefore([{ step: 0 }], branch, stop, { yaml: 'advance: 1s' }), 'steps');
      const split = await runManually({ source, scenario, branch: null, variant: null, processes: 1 }, steps, server);
      expect('run' in split && summarize(split.run.trace).replace(/(\/ )?- \/ /, '')).toBe(expected);
    }
  });

  test.each([
    ['{ run: p, until: { line: 3 } }', 'choose one of: 1, 4, 5, 8'],
    ['{ run: p, fault: { commit: { line: 4, kind: lost-reply } } }', 'its operation is sql, not commit'],
    ['{ A: SELECT 1, fault: { line: 1, kind: lost-reply } }', 'a handler, an endpoint or a poller'],
  ])('is rejected in %s', (step, message) => {
    expect(() => loadValidScenario(scenarioWith(code, step))).toThrow(message);
  });
});
