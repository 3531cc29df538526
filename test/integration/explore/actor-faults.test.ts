import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { assertDefined } from '../../../src/common/base/assert.ts';
import { FAULT_KINDS, type FaultKind } from '../../../src/common/model/fault.ts';
import type { Exploration } from '../../../src/explore/exploration.ts';
import { prepareSetup } from '../../../src/explore/free-run/setup.ts';
import { exploreWordings } from '../../../src/explore/messages/explore-wordings.ts';
import { applyReplayToken, encodeReplayToken } from '../../../src/explore/replay.ts';
import { buildMatrix } from '../../../src/explore/report/matrix.ts';
import { verdictText } from '../../../src/explore/report/summary.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import { runBranch } from '../../../src/simulator/engine/run.ts';
import { consumer, outbox, steps } from '../../support/actor-services.ts';
import { bundledText } from '../../support/bundled.ts';
import { explored } from '../../support/explore.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

const { fetch, claim, save, saveFresh, findFresh, commitOffset, inbox, write, poll, send, mark } = steps;
const relay = ['R: BEGIN', poll, send, mark, 'R: COMMIT'];
const fixedPass = (number: number) => [
  'C: {fetch: 1}',
  `C: WITH n AS (INSERT INTO inbox VALUES ('e${number}') ON CONFLICT DO NOTHING RETURNING *) INSERT INTO charges TABLE n`,
  `C: {commit-offset: ${number}}`,
];

function withOneFault(source: string, faults: readonly FaultKind[] = ['crash-after']): Promise<Exploration> {
  return explored(server, source, { bound: { faults, maxFaults: 1, crashes: 1 } });
}

/** The indexes of the counterexample's steps, with `!` for each fault. */
function storyOf({ counterexample }: Exploration): string | undefined {
  return counterexample?.schedule.steps
    .map((step) => ('step' in step ? `${step.step}${'!'.repeat(step.faults?.length ?? 0)}` : 'restart'))
    .join(' ');
}

describe('faults in actors', () => {
  it.each([
    ['an inbox consumer', consumer(inbox), FAULT_KINDS],
    ['an outbox writer and a relay', outbox([write, ...relay]), FAULT_KINDS],
    ['two relays', outbox([write, ...relay, ...relay.map((step) => step.replace('R:', 'W:'))]), []],
    ['passes with fixed values', consumer([...fixedPass(1), ...fixedPass(2)], 2), ['lost-reply']],
    ['a restart and a last empty fetch', consumer([fetch, 'restart: C', ...inbox, 'C: fetch'], 2), ['crash-after']],
    ['a BEGIN before the fetch', consumer(['C: BEGIN', ...inbox.toSpliced(1, 1)]), ['error']],
  ] as const)('cause no false positives: %s', async (_, source, faults) => {
    const { complete, ends, fired } = await withOneFault(source, faults);
    expect([complete, ends.map(({ violated }) => violated), fired]).toEqual([true, [[]], faults]);
  });

  const dualWrite = outbox(["W: INSERT INTO orders VALUES ('e1')", 'W: {produce: e1}'], 'orders');
  const markLater = consumer([fetch, findFresh, saveFresh, claim, commitOffset]);
  it.each([
    ['no inbox', consumer([fetch, save, commitOffset]), 'one-row-per-event', '0 1 2! restart 1 2 3'],
    ['claim first', consumer([fetch, claim, saveFresh, commitOffset]), 'no-lost-event', '0 1 2! restart 1 2 4'],
    ['mark later', markLater, 'one-row-per-event', '0 1 2 3! restart 1 2 3 4 5'],
    ['offset first', consumer([fetch, commitOffset, save]), 'no-lost-event', '0 1 2! restart'],
    ['dual write', dualWrite, 'no-lost-event', '0! restart'],
    ['mark before send', outbox([write, poll, mark, send]), 'no-lost-event', '0 1 2! restart 1'],
  ])('find, save and replay the bug: %s', async (_, source, invariant, story) => {
    const exploration = await withOneFault(source);
    const found = assertDefined(exploration.counterexample, 'counterexample');
    expect([found.violated, found.faults, storyOf(exploration)]).toEqual([[invariant], 1, story]);
    expect(found.run.verdict).toBe('as-expected');
    const { base } = exploration;
    const replayed = applyReplayToken(source, base.scenario, encodeReplayToken(base, found));
    const scenario = loadValidScenario('text' in replayed ? replayed.text : '');
    const run = await runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server);
    expect([run.verdict, run.invariants]).toEqual(['as-expected', found.run.invariants]);
  });

  it('stop a step at the item that fails, and count that as one fault', async () => {
    const exploration = await withOneFault(consumer([fetch, save, commitOffset], 2), ['lost-reply']);
    expect([exploration.counterexample?.faults, storyOf(exploration)]).toEqual([1, '0 1 2 3!! restart 2 3 4']);
  });

  it('save a step in which only some items fail', async () => {
    const plainClaim = claim.replace(' ON CONFLICT DO NOTHING', '');
    const source = consumer(["C: INSERT INTO inbox VALUES ('e1')", fetch, plainClaim, saveFresh, commitOffset], 2);
    const { counterexample } = await withOneFault(source, []);
    expect(counterexample?.schedule.steps).toContainEqual({ step: 4, errors: ['23505', '-'] });
  });

  it.each([
    ['relay-crash-after-ack', { 'ticket-service': null }],
    ['concurrent-duplicate', { observer: null, publisher: null }],
    ['commit-without-answer', { billing: null, publisher: null }],
    ['ticket-db-cannot-tell', { 'ticket-service': 'writer', relay: null, consumer: 'consumer' }],
    ['stale-dashboard', { anna: 'writer', relay: 'relay', projection: 'consumer' }],
  ])('are not injected into actors that only supply input or cannot recover: %s', (id, roles) => {
    const source = bundledText(id);
    const scenario = loadValidScenario(source);
    const branch = scenario.branches[0]?.name ?? null;
    const { plans } = prepareSetup({ source, scenario, branch, variant: null, processes: 1 });
    expect(Object.fromEntries([...plans].map(([name, { role }]) => [name, role]))).toEqual(roles);
  });

  it('share a row between variants only for the same statement', async () => {
    const a = await withOneFault(consumer([fetch, save, commitOffset]));
    const b = await withOneFault(consumer([fetch, claim, saveFresh, commitOffset]));
    const { rows } = buildMatrix(
      Object.entries({ a, b }).map(([name, exploration]) => ({ name, exploration })),
      exploreWordings.en,
    );
    expect(rows.flatMap(({ cells }) => cells.filter(Boolean)).join(' ')).toBe(
      'fetch a ok b ok INSERT inbox a - b ✗ 2 INSERT charges a ✗ 1 b ok commit-offset a ok b ok',
    );
  });

  it('have a row for each step but those of the publisher, and point at steps that fit one schedule', async () => {
    const ignored = "C: INSERT INTO inbox VALUES ('e1') ON CONFLICT DO NOTHING";
    const exploration = await withOneFault(consumer([fetch, ignored, save, ignored, 'C: {commit-offset: 1}']));
    const { rows, notes } = buildMatrix([{ name: '', exploration }], exploreWordings.en);
    expect([...rows.map(({ cells }) => cells.join(' | ')), ...notes]).toEqual([
      'fetch | ok',
      'INSERT inbox 1 | ok',
      'INSERT charges | ✗ 1',
      'INSERT inbox 2 | ✗ 1',
      'commit-offset | ok',
      'INSERT inbox 1 of C: line 17',
      'INSERT inbox 2 of C: line 20',
    ]);
    expect(verdictText(exploration, exploreWordings.en)).toMatch(
      /Line 21 commits a fixed offset.*after line 17 runs for a dup/,
    );
  });
});
