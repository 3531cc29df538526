// An external handler's background queries get no faults and do not affect the verdict.

import { afterAll, expect, onTestFinished, test } from 'vitest';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import { type Run, runBranch } from '../../../../../src/simulator/engine/run.ts';
import { programFailureText } from '../../../../../src/simulator/messages/program-failure.ts';
import { wordings } from '../../../../../src/simulator/messages/wordings.ts';
import { unsupportedSentence } from '../../../../../src/simulator/report/errors/failures.ts';
import { withExternalHandlers } from '../../../../../src/simulator/scenario/external-handlers.ts';
import { eventsOf } from '../../../../../src/simulator/trace/steps.ts';
import {
  type FakeContext,
  type FakeHandler,
  fakeProgram,
  inboxHandler,
  queryOn,
} from '../../../../support/fake-program.ts';
import { loadValidScenario, operationLines, outcomes, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const setup = 'invariants: [one-row-per-event, no-lost-event, honest-outcome, repository-contract, drained]';
const send = 'publisher: {produce: e1}';

function playOwn(steps: readonly string[], handler: FakeHandler): Promise<Run> {
  const text = smallWorld([send, ...steps].map((step) => `  - {${step}}\n`).join(''), setup);
  const scenario = withExternalHandlers(loadValidScenario(text), new Map([['p', fakeProgram(handler)]]));
  return runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server);
}

const summary = (run: Run) => [operationLines(run.trace), outcomes(run), run.verdict];

/** Calls `start` once in each process, before its first record. */
function starting(start: (context: FakeContext) => Promise<unknown>, handler = inboxHandler): FakeHandler {
  const started = new WeakSet<FakeContext>();
  return async (record, context) => {
    if (!started.has(context)) await start(context);
    started.add(context);
    return handler(record, context);
  };
}

/** Repeats the statements on a separate connection. */
const polling = (statements: readonly string[], handler?: FakeHandler) =>
  starting(async ({ host }) => {
    const query = queryOn(() => host.connect());
    let isOver = false;
    onTestFinished(() => {
      isOver = true;
    });
    void (async () => {
      while (!isOver) for (const statement of statements) await query(statement).catch(() => {});
    })();
  }, handler);

const inOrder =
  (statements: readonly string[]) =>
  async ({ query }: FakeContext) => {
    for (const statement of statements) await query(statement);
  };

const programs = {
  'a check of the tables at the start': () => starting(inOrder(['BEGIN', 'SELECT count(*) FROM inbox', 'COMMIT'])),
  'a read at the start whose transaction stays open': () =>
    starting((context) => inOrder(['BEGIN', 'SELECT 1'])({ ...context, query: queryOn(() => context.host.connect()) })),
  'a poller': () => polling(['BEGIN', 'SELECT * FROM history_events FOR UPDATE SKIP LOCKED', 'COMMIT']),
  'a metric with a value of the record': () =>
    polling(['BEGIN READ ONLY', "SELECT count(*) FROM history_events WHERE to_status IN ('b', 'resolved')", 'COMMIT']),
  'a poller of a missing table': () => polling(['SELECT * FROM outbox']),
  'a clean-up of the inbox': () => polling(['BEGIN', "DELETE FROM inbox WHERE event_id = 'old'", 'COMMIT']),
};

test.each(Object.entries(programs))('%s does not affect the run', async (_, program) => {
  const steps = [
    'run: p, fault: {commit: lost-reply}',
    send,
    'run: p',
    'restart: p',
    'run: p, fault: {begin: lost-reply}',
  ];
  expect(summary(await playOwn(steps, program()))).toEqual(summary(await playOwn(steps, inboxHandler)));
});

test('a ping waits while the embedded PostgreSQL keeps the snapshot of a SERIALIZABLE transaction', async () => {
  const serializable: FakeHandler = (record, context) =>
    inboxHandler(record, {
      ...context,
      query: (text, ...values) =>
        context.query(text === 'BEGIN' ? 'BEGIN ISOLATION LEVEL SERIALIZABLE' : text, ...values),
    });
  const steps = ['run: p', send, 'run: p'];
  expect(summary(await playOwn(steps, polling(['SELECT 1'], serializable)))).toEqual(
    summary(await playOwn(steps, inboxHandler)),
  );
});

test.each([
  ['a query', "SELECT 1 FROM inbox WHERE event_id = 'e1'"],
  ['an update of no row', "UPDATE inbox SET event_id = event_id WHERE event_id = 'e1'"],
])('a fault at commit skips a transaction with %s', async (_, statement) => {
  const run = await playOwn(
    ['run: p, fault: {commit: lost-request}'],
    starting(inOrder(['BEGIN', statement, 'COMMIT'])),
  );
  const commits = eventsOf(run.trace, 'operation').filter(({ name, unit }) => name === 'commit' && unit === 1);
  expect(commits.map(({ fault }) => fault?.kind)).toEqual([undefined, 'lost-request']);
});

test('a fault at commit finds a transaction that wrote through a query', async () => {
  const insert = "WITH m AS (INSERT INTO inbox VALUES ('e1') RETURNING 1) SELECT FROM m WHERE false";
  const run = await playOwn(['run: p, fault: {commit: crash-before}'], async (_, context) => {
    await inOrder(['BEGIN', insert, 'COMMIT'])(context);
    return 'unknown';
  });
  expect(operationLines(run.trace).find((line) => line.startsWith('commit '))).toBe('commit crashed/nothing');
});

test('a statement rejected at startup produces a hint to disable migrations', async () => {
  const refused = await playOwn(['run: p'], starting(inOrder(["SET ROLE 'app'"]))).catch((error) => error);
  expect(unsupportedSentence(refused, wordings.en)).toMatchInlineSnapshot(
    `"p sent SET ROLE, which inbox-sim does not run, even with --postgres: roles and privileges are not simulated. The program sent this before it handled a record, as migration tools do. The scenario has already created the tables, so turn off Flyway, Liquibase or any other migration at the start."`,
  );
});

test.each<[string, (context: FakeContext) => Promise<unknown>, string]>([
  ['a migration', inOrder(['SELECT version FROM schema_history']), 'turn off Flyway'],
  [
    'a Kafka client',
    async ({ log }) => log.push('kafka.errors.NoBrokersAvailable'),
    'records arrive on standard input',
  ],
])('an exit after %s names the cause', async (_, start, advice) => {
  const run = await playOwn(['run: p'], async (_, context) => {
    await start(context).catch(() => {});
    return { kind: 'exited', code: 1, signal: null };
  });
  expect(eventsOf(run.trace, 'program-failed').map((event) => programFailureText(event, wordings.en))).toEqual([
    expect.stringContaining(advice),
  ]);
});
