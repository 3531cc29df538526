import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { withItem } from '../../../../src/common/yaml/rewrite.ts';
import { applyReplayToken, encodeReplayToken } from '../../../../src/explore/replay.ts';
import type { FaultBound } from '../../../../src/explore/search/bound.ts';
import { createSeededChooser } from '../../../../src/explore/search/seeded-chooser.ts';
import type { DatabaseServer, SessionResult } from '../../../../src/servers/postgres/database.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { bundledText } from '../../../support/bundled.ts';
import { explored } from '../../../support/explore.ts';
import { lyingOnce } from '../../../support/lying-server.ts';
import { loadValidScenario, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

const oneCrash: FaultBound = { faults: ['crash-before', 'crash-after'], maxFaults: 1, crashes: 1 };
const noFaults: FaultBound = { faults: [], maxFaults: 0, crashes: 0 };

describe('a counterexample', () => {
  test('is confirmed on PostgreSQL itself, which exposes a wrong cached reply', async () => {
    const silent = (truth: SessionResult): SessionResult => ({ ...truth, changes: [] });
    const world = smallWorld('  - publisher: {produce: e1}', 'invariants: [no-lost-event]');
    const liar = lyingOnce(server, /^COMMIT/i, silent);
    await expect(explored(liar, world, { bound: noFaults })).rejects.toThrow(
      'PostgreSQL does not confirm that no-lost-event is violated',
    );
    expect(liar.hasLied).toBe(true);
    expect((await explored(server, world, { bound: noFaults })).ends).toEqual([{ violated: [], count: 1n }]);
  });

  test('is written as a separate scenario', async () => {
    const { counterexample } = await explored(server, bundledText('split-transaction-bug'), { bound: oneCrash });
    await expect(counterexample?.text).toMatchFileSnapshot('split-transaction-bug-broken.txt');
    expect(counterexample?.run.verdict).toBe('as-expected');
  });

  test('is found for a custom invariant that always fails', async () => {
    const ledger = smallWorld(
      '  - publisher: {produce: e1}',
      'invariants: [{name: never, database: history, sql: SELECT 1, message: always}]',
    );
    const { ends, counterexample, expected: meant } = await explored(server, ledger, { bound: noFaults });
    expect(ends).toEqual([{ violated: ['never'], count: 1n }]);
    expect([meant, counterexample?.violated]).toEqual(['holds', ['never']]);
  });
});

describe('each partition may answer a fetch first', () => {
  const event = (id: string) =>
    `{event_id: ${id}, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}`;
  /** e1 is sent first and to the lower partition, so round-robin fetches always return it first. */
  const world = (consumer: string, steps: string) => `id: two-partitions
title: t
teaches: t
databases:
  d:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY, n serial);
      CREATE TABLE history_events (event_id text, ticket_id text, from_status text, to_status text, changed_at timestamptz);
topics: {t: {partitions: 2}}
events: {e1: {topic: t, partition: 0, value: ${event('e1')}}, e2: {topic: t, partition: 1, value: ${event('e2')}}}
groups: {g: {topic: t, reset: earliest}}
${consumer}
invariants: [{name: in-order, database: d, sql: "SELECT 1 FROM inbox WHERE n = 1 AND event_id = 'e2'", message: m}]
steps: [{P: {produce: e1}}, {P: {produce: e2}}, ${steps}]`;

  test.each([
    ['of a program', world('processes: {C: {program: history, group: g, database: d}}', '{run: C}'), 7n],
    [
      'of an actor',
      world(
        'actors: {C: {group: g, database: d}}',
        '{C: {fetch: 1}, as: got}, {C: "INSERT INTO inbox VALUES (${got.event})"}, {C: {commit-offset: {offsets: {0: 1, 1: 1}}}}',
      ),
      4n,
    ],
  ])('%s', async (_, source, inOrder) => {
    const { ends, counterexample } = await explored(server, source, { bound: noFaults });
    expect(ends).toEqual([
      { violated: [], count: inOrder },
      { violated: ['in-order'], count: 1n },
    ]);
    expect(counterexample?.text.match(/first-partition: \d/g)).toEqual(['first-partition: 1']);
    expect(counterexample?.run.verdict).toBe('as-expected');
  });
});

describe('a token', () => {
  const source = bundledText('split-transaction-bug');
  const scenario = loadValidScenario(source);
  const steps = [
    { step: 0 },
    { run: 'history', faults: [{ operation: 'commit', occurrence: 1, fault: { kind: 'crash-after' } }] },
  ] as const;
  const world = { source, scenario, branch: null, variant: null, processes: 1 };
  const token = encodeReplayToken(world, { schedule: { steps, without: {} }, violated: ['no-lost-event'] });

  test('restores its schedule', () => {
    const told = applyReplayToken(source, scenario, token);
    const loaded = loadScenario('text' in told ? told.text : '');
    expect(loaded.kind === 'scenario' && loaded.scenario.branches[0]?.steps.map(({ action }) => action)).toEqual([
      'produce',
      'run',
    ]);
  });

  const [version = '', hash = '', packed = ''] = token.split('.');
  test.each([
    ['nothing', '', 'no-token'],
    ['a word', 'hello', 'no-token'],
    ['a part of it', token.slice(0, -5), 'no-token'],
    ['other packed data', [version, hash, 'q1YqVrJSKk5NUgIA'].join('.'), 'no-token'],
    ['one of an earlier release', ['1', hash, packed].join('.'), 'other-version'],
    ['one of a later release', ['3', hash, packed].join('.'), 'other-version'],
    ['one of another text', [version, 'b4a732d23a40', packed].join('.'), 'other-scenario'],
  ])('is rejected: %s', (_, text, problem) => {
    expect(applyReplayToken(source, scenario, text)).toEqual({ problem });
  });

  test('is rejected if the scenario has been edited since', () => {
    const edited = withItem(source, ['steps'], { say: 'one more step' });
    expect(applyReplayToken(edited, loadValidScenario(edited), token)).toEqual({ problem: 'other-scenario' });
  });
});

test('random schedules depend only on their seed', async () => {
  const sample = async (seed: number) => {
    const found = await explored(server, bundledText('split-transaction-bug'), {
      bound: oneCrash,
      schedules: 12,
      chooser: createSeededChooser(seed),
    });
    return [found.states, found.ends];
  };
  const first = await sample(1);
  expect(await sample(1)).toEqual(first);
  expect(await sample(2)).not.toEqual(first);
});
