import { expect, test } from 'vitest';
import type { PipelineOptions, ScheduleResult } from '../../../../src/verify/model/result.ts';
import { type FaultPoint, faultTrigger } from '../../../../src/verify/model/schedule.ts';
import type { SendInput } from '../../../../src/verify/service-file/service.ts';
import { findExposingTriggers } from '../../../../src/verify/stress/choices.ts';
import {
  planStress,
  type StressChoices,
  type StressPlan,
  withoutTriggers,
} from '../../../../src/verify/stress/plan.ts';
import { decodeParts, encodeParts, listInputs } from '../../../../src/verify/stress/plan-parts.ts';
import { nextSeed, selectStressSchedules } from '../../../../src/verify/stress/selection.ts';
import { shrinkPlan } from '../../../../src/verify/stress/shrink.ts';
import { record, shop } from '../../../support/verify/shop.ts';
import { job, nameOf } from './fixtures.ts';

const faultPoint: FaultPoint = { change: { kind: 'produce', topic: 'out' }, input: 0, occurrence: 1, next: null };
const choices: StressChoices = {
  inputs: {
    maxRounds: Number.POSITIVE_INFINITY,
    round: (round) => [0, 1].map((source) => job(source, round, { sharedIds: [`order-${round}`] })),
  },
  canUseCopies: true,
  faultPoints: [faultPoint],
  deferredFaultPoints: [],
  statementFaults: [],
  serverFaults: [],
  canAddInstance: true,
  allowsTransactions: true,
};

const describePlan = ({ steps }: StressPlan) =>
  steps.flatMap(({ fault, inputs }) =>
    fault || inputs.length > 0 ? [fault?.kind ?? '-', ...inputs.map(nameOf)].join(' ') : [],
  );

test('a seed gives the same plan in every release, because stored ids replay it', () => {
  expect(describePlan(planStress(1, choices))).toMatchInlineSnapshot(`
    [
      "stall a2 a1 a3 a4 a5",
      "- b2 b5 b4 b3",
      "kill a7 a6 b6 b1 a8",
      "stall b7",
      "lost-reply b8 a10 a9",
      "stall b10 a12 a11 b9",
      "kill b11",
      "sigterm a13 a14",
      "error a15",
      "stall b13",
      "lost-request b12",
      "- a16",
      "stall b16 a18 b14 b18",
      "- b15 a17 b17",
    ]
  `);
});

test('only later seeds have outages, and a rebalance needs records and two instances', () => {
  const listSlowFaults = (seeds: number[], changes: Partial<StressChoices>) => {
    const kinds = seeds.flatMap((seed) =>
      planStress(seed, { ...choices, ...changes }).steps.map(({ fault }) => fault?.kind),
    );
    return (['outage', 'leave'] as const).filter((kind) => kinds.includes(kind));
  };
  const inputs = { maxRounds: 36, round: (round: number) => [job(0, round, { content: record('a', 1) as SendInput })] };
  const later = [2, 3, 4, 5, 6, 7, 8, 9];
  expect({
    first: listSlowFaults([1], { inputs }),
    later: listSlowFaults(later, { inputs }),
    oneInstance: listSlowFaults(later, { inputs, canAddInstance: false }),
    requests: listSlowFaults(later, {}),
  }).toEqual({ first: [], later: ['outage', 'leave'], oneInstance: ['outage'], requests: ['outage'] });
});

test('an input never precedes an earlier one with which it shares an id', () => {
  for (let seed = 1; seed <= 50; seed++) {
    const names = listInputs(planStress(seed, choices)).map(nameOf);
    const early = names.filter((name, at) => name.startsWith('b') && names.indexOf(name.replace('b', 'a')) > at);
    expect({ count: new Set(names).size, early }).toEqual({ count: 36, early: [] });
  }
});

test('only the given inputs are sent if their copies do no new work', () => {
  expect(listInputs(planStress(1, { ...choices, canUseCopies: false })).map(nameOf)).toEqual(['a0', 'b0']);
});

test('the faults that expose a found or known bug are left out', () => {
  const found = {
    schedule: { workload: { way: 'serial' }, faults: [{ kind: 'kill' }] },
    outcome: { kind: 'finding', finding: { diagnosis: { name: 'lost' } } },
  } as unknown as ScheduleResult;
  const known = [
    { is: ['duplicated'], in: [], after: ['overlap'] },
    { is: ['parked'], in: [], after: ['error'] },
  ] as const;
  const plan = withoutTriggers(planStress(1, choices), findExposingTriggers([found], shop('', { known })));
  const triggers = new Set(plan.steps.flatMap(({ fault }) => (fault ? faultTrigger(fault) : [])));
  expect({ instances: plan.instances, triggers }).toEqual({ instances: 1, triggers: new Set(['error']) });
});

test('a failure shrinks to its cause, and its id replays exactly that', async () => {
  const whole = planStress(1, choices);
  const step = whole.steps.find(({ fault }) => fault?.kind === 'kill')!;
  const needed = step.inputs.at(-1)!;
  const reproduce = async (plan: StressPlan) =>
    listInputs(plan).includes(needed) && plan.steps.some(({ fault }) => fault === step.fault) ? plan : null;
  const small = await shrinkPlan(whole, { concurrency: 4, hasTime: () => true, reproduce });
  expect([small.instances, ...describePlan(small)]).toEqual([1, `kill ${nameOf(needed)}`]);
  expect(decodeParts(encodeParts(small, whole), planStress(1, choices))).toEqual(small);
});

test('shrinking stops when its time is over', async () => {
  const whole = planStress(1, choices);
  expect(await shrinkPlan(whole, { concurrency: 4, hasTime: () => false, reproduce: async (plan) => plan })).toBe(
    whole,
  );
});

test.each<[Partial<PipelineOptions>, string[]]>([
  [{}, ['stress-1']],
  [{ isQuick: true }, []],
  [{ stress: 0 }, []],
  [{ isQuick: true, stress: 1000 }, ['stress-1']],
  [{ shard: { index: 2, count: 3 } }, []],
  [{ shard: { index: 2, count: 3 }, stress: 1000 }, ['stress-2']],
  [{ replay: ['1a', 'stress', 'stress-1', 'stress-7_1k'] }, ['stress-1', 'stress-7_1k']],
  [{ replay: ['1a'] }, []],
  [{ scheduleFilter: ({ id }) => id === 'stress-4' }, ['stress-4']],
])('%o selects %o', (options, ids) => {
  expect(selectStressSchedules({ replay: null, shard: null, ...options }).map(({ id }) => id)).toEqual(ids);
});

test('shards try different seeds', () => {
  expect(nextSeed(2, { replay: null, shard: { index: 2, count: 3 } })).toBe(5);
});
