import { afterAll, describe, expect, test } from 'vitest';
import { applyReplayToken, encodeReplayToken } from '../../../src/explore/replay.ts';
import { exploreStateless } from '../../../src/explore/stateless/explore-stateless.ts';
import { canDeferCommit } from '../../../src/simulator/engine/operations/autocommit-writes.ts';
import { runBranch } from '../../../src/simulator/engine/run.ts';
import { eventsOf } from '../../../src/simulator/trace/steps.ts';
import { actorRace, handlerRace, insertUnlessStored } from '../../support/autocommit.ts';
import { explored, historyWorld } from '../../support/explore.ts';
import { fakeProgram } from '../../support/fake-program.ts';
import { wrong } from '../../support/graded-handlers.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const bound = { faults: [], maxFaults: 0, crashes: 0 };
const withKey = 'CREATE TABLE payments (event_id text PRIMARY KEY)';
const insert = 'INSERT INTO payments VALUES (:event_id)';

/** Runs a scenario, and lists its SQL operations and skipped steps. */
async function runSql(source: string): Promise<string[]> {
  const scenario = loadValidScenario(source);
  const { trace } = await runBranch(scenario, scenario.branches[0]!, server);
  return [
    ...eventsOf(trace, 'operation').flatMap(({ sql, actor, name, client, error }) =>
      sql ? `${actor} ${name} ${error?.code ?? client}` : [],
    ),
    ...eventsOf(trace, 'step-skipped').map(({ why }) => why),
  ];
}

describe('the search runs other sessions between an autocommit write and its commit', () => {
  test('for a process, with a counterexample that replays from its text and its token', async () => {
    const { counterexample, base } = await explored(server, handlerRace([insertUnlessStored]), { bound });
    expect(counterexample).toMatchObject({ faults: 0, violated: ['one-row-per-event'] });
    const replay = applyReplayToken(base.source, base.scenario, encodeReplayToken(base, counterexample!));
    const race = ['a sql ok', 'b sql ok', 'a implicit-commit ok'];
    expect([await runSql(counterexample!.text), 'text' in replay && (await runSql(replay.text))]).toEqual([race, race]);
  });

  test('for an actor, whose counterexample spells out the transaction', async () => {
    const { counterexample } = await explored(server, actorRace, { bound });
    expect(counterexample).toMatchObject({ faults: 0, violated: ['one-row-per-event'] });
    expect(await runSql(counterexample!.text)).toEqual(['a begin ok', 'a sql ok', 'b sql ok', 'a commit ok']);
  });

  test('for an external handler', { tags: 'slow' }, async () => {
    const program = fakeProgram(wrong.answersFromSnapshot);
    const source = historyWorld([0]);
    const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 2 };
    const options = { bound, programs: new Map([['p', program]]), shouldStop: () => false };
    const { counterexample } = await exploreStateless(base, server, options);
    expect(counterexample).toMatchObject({
      violated: ['repository-contract'],
      text: expect.stringContaining('until: implicit-commit'),
    });
  });

  test('and finds nothing if a key protects the table', async () => {
    const source = handlerRace([`${insert} ON CONFLICT DO NOTHING`], withKey);
    const { complete, counterexample } = await explored(server, source, { bound });
    expect([complete, counterexample]).toEqual([true, null]);
  });

  test('or if a deferred key does', async () => {
    const schema = 'CREATE TABLE payments (event_id text UNIQUE DEFERRABLE INITIALLY DEFERRED)';
    const { complete, counterexample } = await explored(server, handlerRace([insertUnlessStored], schema), { bound });
    expect([complete, counterexample]).toEqual([true, null]);
  });
});

describe('until: implicit-commit', () => {
  const pause = (name: string) => `run: {process: ${name}, until: implicit-commit}`;

  test.each<[string, string[], string[], string[]]>([
    [
      'a statement that fails after a wait leaves no transaction open',
      [insert, 'on duplicate', 'SELECT 1'],
      [pause('a'), pause('b'), 'run: a'],
      ['a sql ok', 'b sql waiting', 'a implicit-commit ok', 'b sql 23505', 'b sql ok', 'never-came'],
    ],
    [
      'a statement that succeeds after a wait pauses too',
      [insert],
      [pause('a'), pause('b'), 'crash: a', 'run: b'],
      ['a sql ok', 'b sql waiting', 'b sql ok', 'b implicit-commit ok'],
    ],
    [
      'a killed session fails the statement, and the next one reconnects',
      [insert, 'on any error', insert],
      [pause('a'), 'kill-session: a', 'run: a'],
      ['a sql ok', 'a implicit-commit 57P01', 'a sql ok'],
    ],
    [
      'occurrence counts only autocommit writes',
      ['SELECT 1', 'DELETE FROM payments', 'BEGIN', 'DELETE FROM payments', 'COMMIT', insert],
      ['run: {process: a, until: {operation: implicit-commit, occurrence: 2}}', 'run: a'],
      ['a sql ok', 'a sql ok', 'a begin ok', 'a sql ok', 'a commit ok', 'a sql ok', 'a implicit-commit ok'],
    ],
  ])('%s', async (_, code, steps, operations) => {
    expect(await runSql(handlerRace(code, withKey, steps))).toEqual(operations);
  });
});

test.each([
  ['MERGE INTO payments USING t ON true WHEN MATCHED THEN DELETE', true],
  ['WITH gone AS (DELETE FROM payments) SELECT 1', true],
  ['(SELECT 1 FROM payments FOR KEY SHARE)', true],
  ['SELECT * FROM Pay(1)', true],
  ['SELECT pg_try_advisory_xact_lock(1)', true],
  ['DO $$ BEGIN DELETE FROM payments; END $$', true],
  ['DO $$ BEGIN DELETE FROM payments; COMMIT; END $$', false],
  ["SELECT count(*), 'update' FROM payments -- delete", false],
  ['LOCK TABLE payments', false],
])('the commit of %s can be deferred: %s', (statement, expected) => {
  const schema = `${withKey}; CREATE FUNCTION pay(int) RETURNS int LANGUAGE sql RETURN 1`;
  expect(canDeferCommit(statement, loadValidScenario(handlerRace([insert], schema)))).toBe(expected);
});
