import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { type Run, type RunOptions, runBranch } from '../../../../../src/simulator/engine/run.ts';
import { whyNotReplaceable, withExternalHandlers } from '../../../../../src/simulator/scenario/external-handlers.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import {
  type FakeHandler,
  fakeProgram,
  inboxHandler,
  queryOn,
  saveHistory,
  tryInbox,
} from '../../../../support/fake-program.ts';
import { loadValidScenario, operationLines, outcomes, play, smallWorld, stores } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

const setup = `actors: {A: {database: history}}
invariants: [one-row-per-event, marker-with-row, no-lost-event, honest-outcome, repository-contract, drained]`;
const send = 'publisher: {produce: e1}';
const world = (...steps: string[]) => smallWorld([send, ...steps].map((step) => `  - {${step}}\n`).join(''), setup);
const lockMarker = ['A: BEGIN', `A: "INSERT INTO inbox VALUES ('e1')"`];

/** Also checks that no program outlives the run. */
async function playOwn(text: string, handler?: FakeHandler, options?: RunOptions) {
  const program = fakeProgram(handler);
  const scenario = withExternalHandlers(loadValidScenario(text), new Map([['p', program]]));
  const run = await runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server, options).finally(() =>
    expect(program.kills).toBe(program.starts),
  );
  return { ...run, starts: program.starts };
}

/** A driver sends nothing on a connection that it has lost. */
const summary = (run: Run) => ({
  operations: operationLines(run.trace).filter((line) => !line.includes('not-sent')),
  outcomes: outcomes(run),
  stores: stores(run),
  verdict: run.verdict,
});

const sqlLines = ({ trace }: Run) =>
  operationLines(eventsOf(trace, 'operation').filter(({ sql, actor }) => sql && actor === 'p'));

const pause = 'run: {process: p, until: commit}';

describe('a correct program with a busy pool behaves like the inbox variant', () => {
  const pinging: FakeHandler = async (record, context) => {
    await context.query('-- ping');
    const outcome = await inboxHandler(record, context);
    void queryOn(() => context.host.connect())('SELECT 1');
    return outcome;
  };
  const faults = [
    'crash-before',
    'crash-after',
    'lost-request',
    'lost-reply',
    '{error: "40001"}',
    '{error: "57P01"}',
    '{delay: later}',
    '{late-reply: later}',
  ];
  test.each(
    [
      ...faults.map((fault) => [`run: p, fault: {commit: ${fault}}`]),
      ['run: p, fault: {saveHistory: {kind: lost-reply, noticed: 5s}}', send, 'run: p', 'advance: 5s'],
      ['run: p, fault: {saveHistory: {kind: lost-reply, noticed: later}}', 'kill-session: p', send, 'run: p'],
      [pause, 'crash: p', 'restart: p'],
      [pause, 'kill-session: p', 'run: p'],
      ['run: p', 'kill-session: p', send, 'run: p'],
      [...lockMarker, 'run: p', 'freeze: p', 'A: ROLLBACK', 'thaw: p'],
      [...lockMarker, 'run: p', 'crash: p', 'A: ROLLBACK'],
    ].map((steps) => [steps.join('; '), world(...steps)]),
  )('%s', async (_, text) => {
    expect(summary(await playOwn(text, pinging))).toEqual(summary(await play(server, text)));
  });
});

test("ignores a buggy variant's schema, expectations and narration, and starts only when a record arrives", async () => {
  const text = world('restart: p', 'run: p, say: Wrong, expect: {outcome: unknown}');
  const run = await playOwn(text.replace('program: history', '$&, variant: no-inbox'));
  expect([run.verdict, run.starts, stores(run)]).toEqual([
    'as-expected',
    1,
    { inbox: 1, rows: 1, committed: 1, end: 1 },
  ]);
  expect(JSON.stringify(run.trace)).not.toContain('Wrong');
});

test('a kept connection gets an error and stays usable', async () => {
  const run = await playOwn(world('run: p, fault: {commit: {kind: lost-reply, connection: kept}}'));
  expect(sqlLines(run).slice(3, 5)).toEqual(['commit no-reply/done 40003', 'rollback ok/done']);
});

test('reports a fault and a pause that the program never reaches, and still passes', async () => {
  const run = await playOwn(world('run: {process: p, until: sql}, fault: {begin: {kind: lost-reply, occurrence: 2}}'));
  const missed = run.trace.filter((event) => 'byExternalHandler' in event).map(({ kind }) => kind);
  expect([run.verdict, missed]).toEqual(['as-expected', ['step-skipped', 'fault-unfired']]);
});

test('a program may retry BEGIN and commit after a duplicate', async () => {
  const run = await playOwn(world('run: p', send, 'run: p, fault: {begin: lost-reply}'), async (record, { query }) => {
    await query('BEGIN').catch(() => query('START TRANSACTION'));
    const isNew = await tryInbox(query, record);
    if (isNew) await saveHistory(query, record);
    await query('END');
    return isNew ? 'applied' : 'already-applied';
  });
  expect([run.verdict, outcomes(run)]).toEqual(['as-expected', ['applied', 'already-applied']]);
});

const violated = ({ invariants }: Run) =>
  invariants.flatMap(({ name, verdict }) => (verdict === 'violated' ? name : []));

test("a COMMIT sent after the handler's response runs, but too late for honest-outcome", async () => {
  const run = await playOwn(world('run: p'), async (record, { query }) => {
    await query('BEGIN');
    await tryInbox(query, record);
    await saveHistory(query, record);
    void query('COMMIT');
    return 'applied';
  });
  expect(violated(run)).toContain('honest-outcome');
  expect(stores(run)).toEqual({ inbox: 1, rows: 1, committed: 1, end: 1 });
});

test.each(['cancel', 'close'] as const)('%s ends a lock wait', async (action) => {
  let giveUp = () => {};
  const handler: FakeHandler = (record, context) => {
    const session = context.host.connect();
    giveUp = () => session[action]();
    return inboxHandler(record, { ...context, query: queryOn(() => session) });
  };
  const run = await playOwn(world(...lockMarker, 'run: p', 'A: ROLLBACK'), handler, {
    onEvent: (event) => event.kind === 'operation' && event.blockedBy && giveUp(),
  });
  expect(sqlLines(run).slice(1, 3)).toEqual(['tryInbox waiting/blocked', 'tryInbox error/refused 57014 late']);
  expect([run.verdict, outcomes(run)]).toEqual(['as-expected', ['unknown', 'applied']]);
});

const twoConnections =
  (waitsFirst: boolean): FakeHandler =>
  async (record, { query, host }) => {
    const second = queryOn(() => host.connect());
    await second('SELECT 1');
    await query('BEGIN');
    await tryInbox(query, record);
    const again = tryInbox(second, record);
    if (waitsFirst) await again;
    await saveHistory(query, record);
    await query('COMMIT');
    await again;
    return 'applied';
  };

test('one connection may wait for another, and sessions are named in order of use', async () => {
  const run = await playOwn(world('run: p'), twoConnections(false));
  const sessions = eventsOf(run.trace, 'operation').flatMap(({ blockedBy, resumed }) => blockedBy ?? resumed ?? []);
  expect([run.verdict, sessions]).toEqual(['as-expected', ['p', 'p.2']]);
});

const retriesForEver: FakeHandler = async (_, { query }) => {
  for (;;) await query('DELETE FROM missing').catch(() => {});
};

test.each<[string, FakeHandler]>([
  ['blocks-itself', twoConnections(true)],
  ['endless', retriesForEver],
  ['exited', async () => ({ kind: 'exited', code: 2, signal: null })],
])('the problem %s fails the run, with the log', async (kind, handler) => {
  const run = await playOwn(world('run: p', 'run: p'), (record, context) => {
    context.log.push('hello');
    return handler(record, context);
  });
  expect(run.verdict).toBe('not-as-expected');
  expect(run.trace.slice(-3)).toMatchObject([
    { kind: 'program-failed', process: 'p', problem: { kind }, log: ['hello'] },
    { kind: 'run-stopped', step: 2, why: 'program' },
    { kind: 'step-ended' },
  ]);
});

test('LISTEN is rejected, because a handler would get no notification', async () => {
  const run = playOwn(world('run: p'), async (record, context) => {
    await context.query('LISTEN orders').catch(() => {});
    return inboxHandler(record, context);
  });
  await expect(run).rejects.toMatchObject({
    name: 'StepRefused',
    unsupported: { sessions: ['p', 'LISTEN', 'notification'] },
  });
});

test('a rejection reaches the handler with a hint, and stops the run even if the handler ignores it', async () => {
  const seen: string[] = [];
  const run = playOwn(world('run: p'), async (record, context) => {
    await context.query('SELECT pg_sleep(1)').catch(({ message }) => seen.push(message, ...context.log));
    return inboxHandler(record, context);
  });
  await expect(run).rejects.toMatchObject({
    name: 'StepRefused',
    step: 2,
    unsupported: { sessions: ['p', 'pg_sleep', 'sleep'] },
  });
  expect(seen).toEqual(['0A000', expect.stringMatching(/pg_sleep/)]);
});

test('only a consumer process can be replaced', () => {
  const scenario = loadValidScenario(
    world('run: p')
      .replace('processes: {', '$&r: {program: relay, database: o, topic: t}, ')
      .replace('databases: {', '$&o: {schema: orders}, '),
  );
  expect(['p', 'r', 'A'].map((name) => whyNotReplaceable(scenario, name)?.en.split(/[.:]/)[0])).toEqual([
    undefined,
    'r reads no records from Kafka',
    'A is an actor',
  ]);
});

test('a blocked program learns at once that its session was killed', async () => {
  const run = await playOwn(world(...lockMarker, 'run: p', 'kill-session: p', 'A: ROLLBACK'));
  expect([run.verdict, sqlLines(run)[2]]).toEqual(['as-expected', 'tryInbox error/refused 57P01 late']);
});

test.each([
  ['a failed commit', ['run: p, fault: {commit: lost-reply}']],
  ['a duplicate', ['run: p', send, 'run: p']],
])('applied after %s violates the contract', async (_, steps) => {
  const run = await playOwn(world(...steps), async (record, context) => {
    await inboxHandler(record, context).catch(() => {});
    return 'applied';
  });
  expect(violated(run)).toEqual(['repository-contract']);
});

test('a handler that retries a failed commit and finds its inbox row may respond with applied', async () => {
  const run = await playOwn(world('run: p, fault: {commit: lost-reply}'), async (record, context) => {
    await inboxHandler(record, context).catch(() => inboxHandler(record, context));
    return 'applied';
  });
  expect(run.verdict).toBe('as-expected');
});

test.each([
  ['inventory', 'mark', 'tryInbox'],
  ['inventory', 'reserve', 'reserve'],
  ['billing', 'sql', 'sql'],
])('in place of %s, a fault on %s hits %s', async (program, written, hit) => {
  const text = world(`run: p, fault: {${written}: lost-reply}`)
    .replaceAll('history', program)
    .replace(/invariants.*/, '');
  const run = await playOwn(text, async (_, { query }) => {
    await query('SELECT 1 FROM processed_events WHERE event_id = $1', 'e1');
    await query("INSERT INTO processed_events VALUES ('e1', now())");
    await query("UPDATE inventory SET reserved = 1 WHERE product_id = 'k'");
    return 'applied';
  });
  expect(sqlLines(run).at(-1)).toBe(`${hit} no-reply/done 08006`);
});

test.each([
  ['comes after the answer', true, []],
  ['never comes', false, ['repository-contract']],
])('the ROLLBACK of a duplicate %s', async (_, rollsBack, expected) => {
  const run = await playOwn(world('run: p', send, 'run: p'), async (record, context) => {
    if (record.offset === 0) return inboxHandler(record, context);
    await context.query('BEGIN');
    await tryInbox(context.query, record);
    // A pool's health checks must not prolong the wait.
    const pings = setInterval(
      queryOn(() => context.host.connect()),
      200,
      'SELECT 1',
    );
    onTestFinished(() => clearInterval(pings));
    if (rollsBack) void context.query('ROLLBACK');
    return 'already-applied';
  });
  expect(violated(run)).toEqual(expected);
});

test('a program that the drain restarts just after its lock wait does not continue', async () => {
  const lesson = readFileSync(new URL('../../../../../scenarios/concurrent-duplicate.yaml', import.meta.url), 'utf8');
  const programs = new Map(['history-1', 'history-2'].map((name) => [name, fakeProgram()]));
  const scenario = withExternalHandlers(loadValidScenario(lesson), programs);
  const branch = assertDefined(scenario.branches[0], 'branch');
  const steps = branch.steps.slice(
    0,
    branch.steps.findIndex((step) => step.action === 'run' && step.actor === 'history-2') + 1,
  );
  const run = await runBranch(scenario, { ...branch, steps }, server);
  const concluded = eventsOf(run.trace, 'concluded').filter(({ process }) => process === 'history-2');
  expect([run.verdict, concluded]).toEqual(['as-expected', []]);
});
