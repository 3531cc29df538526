// Tests the verdict on a stress run against models of services, whose control runs are computed.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import { toCommitEffect } from '../../../../src/verify/model/side-effect.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import type { TimelineEvent } from '../../../../src/verify/model/timeline.ts';
import { checkStressState } from '../../../../src/verify/stress/checker.ts';
import type { StressInput } from '../../../../src/verify/stress/input-source.ts';
import { ObservedCommits, type SentInput } from '../../../../src/verify/stress/observed-order.ts';
import { shop } from '../../../support/verify/shop.ts';
import { commit, createChecker, state, table } from '../compare/states.ts';
import { job, nameOf } from './fixtures.ts';

type Model = (order: readonly StressInput[]) => State;

const amountOf = ({ source }: StressInput) => [70, -50, 30][source]!;
const byId = (rows: (string | number)[][]) => rows.toSorted((one, other) => (one[0]! < other[0]! ? -1 : 1));

const models = {
  total: (order) =>
    state(table('totals: id key, total int4', ['t', order.reduce((sum, input) => sum + amountOf(input), 0)])),
  'stock limit'(order) {
    let stock = 300;
    const sold = order.filter((input) => {
      const isSold = stock >= Math.abs(amountOf(input));
      if (isSold) stock -= Math.abs(amountOf(input));
      return isSold;
    });
    return state(
      table('sales: id key', ...byId(sold.map((input) => [nameOf(input)]))),
      table('stock: id key, amount int4', ['t', stock]),
    );
  },
  'running balance'(order) {
    const balanceAfter = (count: number) => order.slice(0, count).reduce((sum, input) => sum + amountOf(input), 0);
    return state(
      table(
        'statement: id key, balance int4',
        ...byId(order.map((input, at) => [nameOf(input), balanceAfter(at + 1)])),
      ),
    );
  },
  'last writer wins': (order) => state(table('prices: id key, price int4', ['t', amountOf(order.at(-1)!)])),
} satisfies Record<string, Model>;

const commitOf = (input: StressInput, tables: readonly string[]): TimelineEvent => ({
  kind: 'commit',
  at: 0,
  rows: commit(
    [],
    tables.map((name) => table(`${name}: id`, [nameOf(input)])),
  ),
});

const jobs = (rounds: number, changed: Partial<StressInput> = {}) =>
  Array.from({ length: 3 * rounds }, (_, at) => job(at % 3, 1 + Math.floor(at / 3), changed));

/** The service got `sent`, and did the work of `done` in that order. */
async function verdictOf(model: Model, sent: readonly StressInput[], done: readonly StressInput[]) {
  const found = model(done);
  const timeline = done.map((input) =>
    commitOf(
      input,
      found.tables.map(({ name }) => name),
    ),
  );
  const commits = new ObservedCommits(
    timeline,
    sent.map((input) => ({ input, isAcknowledged: true, sentAt: 0 })),
  );
  const baseline = { checker: createChecker({}), resources: { service: shop('') } } as Baseline;
  const controls = {
    run: async (order: readonly StressInput[]) => ({
      state: model(order),
      sideEffects: [],
      workPerInput: [],
      errorsPerInput: [],
    }),
  };
  return (await checkStressState(baseline, controls, { state: found, applied: sent, commits })).kind;
}

function shuffled(inputs: readonly StressInput[], seed: number): StressInput[] {
  const random = seededRandom(seed);
  const rest = [...inputs];
  return inputs.flatMap(() => rest.splice(random(rest.length), 1));
}

describe.each(Object.entries(models))('a correct service with a %s', (_, model) => {
  const verdictsOf = async (sent: readonly StressInput[]) =>
    new Set(await Promise.all(Array.from({ length: 30 }, (_, seed) => verdictOf(model, sent, shuffled(sent, seed)))));

  test('passes in any order that its commits show', async () => {
    expect(await verdictsOf(jobs(5))).toEqual(new Set(['same']));
  });

  test('never fails if its order is unknown', async () => {
    expect([...(await verdictsOf(jobs(5, { markers: [] })))].filter((kind) => kind === 'differs')).toEqual([]);
  });
});

test.each<[string, keyof typeof models, StressInput[], (sent: StressInput[]) => StressInput[], string]>([
  ['a duplicate in a total', 'total', jobs(5), (sent) => [...sent, sent[0]!], 'differs'],
  ['the same if the order is unknown', 'total', jobs(5, { markers: [] }), (sent) => [...sent, sent[0]!], 'suspect'],
  [
    'the same with so few inputs that all orders are tried',
    'total',
    jobs(1, { markers: [] }),
    (sent) => [...sent, sent[0]!],
    'differs',
  ],
  ['a lost row among values that depend on the order', 'running balance', jobs(5), (sent) => sent.slice(1), 'differs'],
  [
    'records of one key out of order',
    'last writer wins',
    jobs(5, { orderingKey: 'key' }),
    (sent) => sent.toReversed(),
    'differs',
  ],
])('%s', async (_, model, sent, done, verdict) => {
  expect(await verdictOf(models[model], sent, done(sent))).toBe(verdict);
});

describe('a failed request', () => {
  const effect = toCommitEffect(commit([], [table('jobs: id', ['x'])]));
  const findApplied = (sent: [StressInput, boolean, number][], timeline: TimelineEvent[]) => () =>
    new ObservedCommits(
      timeline,
      sent.map(([input, isAcknowledged, sentAt]): SentInput => ({ input, isAcknowledged, sentAt })),
    )
      .findApplied(() => effect)
      .map(nameOf);
  const [one, two, three] = jobs(1) as [StressInput, StressInput, StressInput];
  const anonymous = (input: StressInput) => ({ ...input, markers: [] });

  test('counts only if its commit was seen', () => {
    const sent: [StressInput, boolean, number][] = [
      [one, false, 0],
      [two, false, 0],
      [three, true, 0],
    ];
    expect(findApplied(sent, [commitOf(two, ['jobs']), commitOf(three, ['jobs'])])()).toEqual(['b1', 'c1']);
  });

  test('leaves the seed undecided if it left another trace', () => {
    expect(findApplied([[one, false, 0]], [commitOf(one, ['failures'])])).toThrow('stress-unknown-request');
  });

  test('without an id is recognized by the time of its commit', () => {
    const sent: [StressInput, boolean, number][] = [
      [anonymous(one), false, 0],
      [anonymous(two), true, 1],
      [anonymous(three), false, 2],
    ];
    expect(findApplied(sent, [commitOf(one, ['jobs']), commitOf(two, ['jobs'])])()).toEqual(['a1', 'b1']);
  });

  test('without an id leaves the seed undecided if a commit came late', () => {
    const sent: [StressInput, boolean, number][] = [
      [anonymous(one), false, 0],
      [anonymous(two), true, 0],
    ];
    expect(findApplied(sent, [commitOf(one, ['jobs']), commitOf(two, ['jobs'])])).toThrow('stress-unknown-request');
  });
});
