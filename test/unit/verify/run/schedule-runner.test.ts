// Tests how the runner classifies its runs. No service is started: the queue returns prepared runs.

import { expect, test } from 'vitest';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import type { Finding } from '../../../../src/verify/model/result.ts';
import type { Schedule } from '../../../../src/verify/model/schedule.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { InstancePool } from '../../../../src/verify/run/instance-pool.ts';
import type { UnconfirmedFinding } from '../../../../src/verify/run/recovery.ts';
import { RunExecutor } from '../../../../src/verify/run/run-executor.ts';
import type { Priority, RunQueue } from '../../../../src/verify/run/run-queue.ts';
import type { ScheduleRun } from '../../../../src/verify/run/run-schedule.ts';
import { outOfTimeResult, type RecoveryPlan, ScheduleRunner } from '../../../../src/verify/run/schedule-runner.ts';
import type { KnownBug, Service } from '../../../../src/verify/service-file/service.ts';
import { createStressSchedule } from '../../../../src/verify/stress/selection.ts';
import { scheduleSeverity } from '../../../../src/verify/verdict/severity.ts';
import { shop } from '../../../support/verify/shop.ts';
import { createChecker, state, table } from '../compare/states.ts';

const stock = (reserved: number) => state(table('stock: product key, reserved int4', ['tea', reserved]));
const start = stock(0);
const baselineState = stock(2);
const checker = createChecker({ runs: [[start, baselineState]] });

const same: ScheduleRun = {
  end: 'same',
  evidence: { kind: 'tested' },
  hasFired: true,
  firedCount: 0,
  fixedByRestart: null,
  toleratedFinding: null,
  poisonHandling: null,
  questions: [],
  start,
  timeline: [],
};

function endingIn(found: State, diagnosis?: Finding['diagnosis'], mayBeUndone = false): ScheduleRun {
  const finding: Finding = {
    diagnosis: diagnosis ?? checker.diagnose({ before: start, expected: baselineState, found }),
    input: 0,
    differences: checker.compare(baselineState, found),
    startsAtLatest: false,
    hasReadAborted: false,
    mayIgnore: [],
    log: [],
    newLogLines: [],
  };
  return { ...same, end: { finding, state: found, hasWaited: true, mayBeUndone } };
}

const duplicated = endingIn(stock(4));
const lost = endingIn(start);
const noStart = endingIn(baselineState, { name: 'stuck', how: 'no-start' });
const revived: ScheduleRun = { ...same, fixedByRestart: (endingIn(start).end as UnconfirmedFinding).finding };
const givingUp: ScheduleRun = {
  ...same,
  evidence: { kind: 'tested', warning: { name: 'gives-up', isPending: true, differences: [] } },
  toleratedFinding: lost.end as UnconfirmedFinding,
};
const asking = (play: ScheduleRun): ScheduleRun => ({
  ...play,
  end: { ...(play.end as UnconfirmedFinding), neededControlRuns: [{ inputs: [1, 0] }] },
});
const unproven: ScheduleRun = { ...same, evidence: { kind: 'not-tested', reason: { name: 'not-fired' } } };
const batched: ScheduleRun = { ...same, evidence: { kind: 'no-occasion', reason: 'batched' } };
const early = (play: ScheduleRun): ScheduleRun => ({ ...play, hasFired: false, evidence: unproven.evidence });

const scheduleWithId = (id: string): Schedule => ({ id, kind: 'twice', workload: { way: 'twice' }, faults: [] });

interface PreparedRuns {
  /** The first run of each schedule; their ids are 1, 2 and so on. */
  readonly usual: readonly ScheduleRun[];
  readonly alone?: readonly ScheduleRun[];
  /** The confirmation runs that may run in parallel with others. */
  readonly again?: readonly ScheduleRun[];
  /** The states of the fault-free control run and of the run that stops one input earlier. */
  readonly control?: readonly State[];
  readonly earlier?: readonly State[];
  /** The final state for the other input order. */
  readonly swapped?: State;
  readonly known?: readonly KnownBug[];
  readonly intended?: Service['intended'];
  readonly live?: number;
  /** The cause of each schedule's difference. */
  readonly entryKeys?: readonly string[];
  readonly faults?: Schedule['faults'];
  readonly recoveries?: RecoveryPlan & { readonly runs: readonly ScheduleRun[] };
}

async function outcomesOf({
  usual,
  alone = [],
  again = [],
  control = [baselineState],
  earlier = [],
  swapped,
  known = [],
  intended = [],
  live = 2,
  entryKeys = [],
  faults = [],
  recoveries,
}: PreparedRuns): Promise<string[]> {
  const queues = { usual: [...usual, ...(recoveries?.runs ?? [])], alone: [...alone], first: [...again] };
  const controls = [control, earlier];
  const take = async (priority: Priority, use: () => unknown) =>
    String(use).includes('runOrderControl')
      ? swapped
      : (String(use).includes('runIdleControl') ? controls : queues[priority]).shift();
  const outcomes: string[] = [];
  const baseline = {
    resources: { service: shop('right', { known, intended }), signal: new AbortController().signal },
    checker,
    runs: [{ checkpoints: [{ state: start }, { state: baselineState }] }],
  } as unknown as Baseline;
  const turns = { limits: { live }, hasRoom: true, withPermit: take } as unknown as RunQueue;
  const runner = new ScheduleRunner(new RunExecutor(baseline, turns, new InstancePool(baseline, false)), {
    onResult({ schedule, outcome }) {
      const name: string[] = 'finding' in outcome ? [outcome.finding.diagnosis.name] : [];
      if (outcome.kind === 'poison') name.push(outcome.poisonHandling.name);
      outcomes.push([`${schedule.id}:`, outcome.kind, ...name].join(' '));
    },
    entryKey: ({ schedule }) => entryKeys[Number(schedule.id) - 1] ?? '',
    onSuspected() {},
    fail: (error) => void outcomes.push(error instanceof CannotVerify ? error.setupError.kind : String(error)),
  });
  await runner.run(
    usual.map((_, at) => ({ ...scheduleWithId(`${at + 1}`), faults })),
    recoveries,
  );
  expect(queues).toEqual({ usual: [], alone: [], first: [] });
  return outcomes.sort();
}

test.each<[string, PreparedRuns, string[]]>([
  [
    'the same difference with another cause gets an entry, so it needs its own confirmation',
    { usual: [duplicated, duplicated], alone: [duplicated], again: [same], entryKeys: ['no-inbox', 'race'] },
    ['1: finding duplicated', '2: not-confirmed duplicated'],
  ],
  [
    'a difference counts once it has shown again',
    { usual: [duplicated], alone: [duplicated] },
    ['1: finding duplicated'],
  ],
  [
    'one that does not show again is a warning',
    { usual: [duplicated], alone: [same] },
    ['1: not-confirmed duplicated'],
  ],
  [
    'one that another order of the inputs explains is none',
    { usual: [asking(duplicated)], swapped: stock(4) },
    ['1: same'],
  ],
  [
    'one that no order explains is played again with the patience, and then confirmed',
    { usual: [asking(duplicated)], swapped: stock(3), again: [duplicated], alone: [duplicated] },
    ['1: finding duplicated'],
  ],
  [
    'one that comes without a fault too is none',
    { usual: [duplicated], alone: [duplicated], control: [baselineState, stock(4)] },
    ['1: same'],
  ],
  [
    'a failed request may leave the late work of the input before it',
    { live: 1, usual: [endingIn(stock(1), undefined, true)], earlier: [start, stock(1)] },
    ['1: same'],
  ],
  [
    'any other input may not',
    { usual: [endingIn(stock(1))], earlier: [start, stock(1)], alone: [endingIn(stock(1))] },
    ['1: finding lost'],
  ],
  [
    'an equal difference needs no second play of its own',
    { usual: [duplicated, duplicated, duplicated], alone: [duplicated] },
    ['1: finding duplicated', '2: finding duplicated', '3: finding duplicated'],
  ],
  [
    'but does if the first has not shown again',
    { usual: [duplicated, duplicated], alone: [same, duplicated] },
    ['1: not-confirmed duplicated', '2: finding duplicated'],
  ],
  [
    'once a failure has shown alone, another is played again beside others',
    { usual: [duplicated, lost], alone: [duplicated], again: [lost] },
    ['1: finding duplicated', '2: finding lost'],
  ],
  [
    'a play beside others does not count if none has shown alone',
    { usual: [duplicated, lost], alone: [same, same], again: [lost] },
    ['1: not-confirmed duplicated', '2: not-confirmed lost'],
  ],
  [
    'with a known bug, each failure must show alone',
    {
      usual: [duplicated, lost],
      alone: [duplicated, same],
      known: [{ is: ['duplicated'], in: ['stock'], after: ['repeat'] }],
    },
    ['1: finding duplicated', '2: not-confirmed lost'],
  ],
  [
    'a service that needs our restart again, and also alone, fails',
    { usual: [revived], again: [revived], alone: [revived] },
    ['1: needs-restart lost'],
  ],
  [
    'one that recovers by itself when it is alone gets a warning',
    { usual: [revived], again: [revived], alone: [same] },
    ['1: not-confirmed lost'],
  ],
  ['a call that is given up counts once it has shown again', { usual: [givingUp], alone: [givingUp] }, ['1: policy']],
  ['one that is not given up again is a warning', { usual: [givingUp], alone: [same] }, ['1: not-confirmed lost']],
  [
    'one that the service file accepts needs no confirmation',
    { usual: [givingUp], intended: ['gives-up'] },
    ['1: policy'],
  ],
  [
    'a status that a timer resets without any fault is no failure',
    { usual: [givingUp], control: [start] },
    ['1: same'],
  ],
  ['a confirmation run may show other harm', { usual: [lost], alone: [givingUp] }, ['1: policy']],
  ['one that comes right without it passes', { usual: [revived], again: [same] }, ['1: same']],
  [
    'a second play that ends in another way confirms nothing for the others',
    { usual: [noStart, noStart], alone: [duplicated], again: [same] },
    ['1: finding duplicated', '2: not-confirmed stuck'],
  ],
  [
    'a schedule that ends before its fault has not passed',
    { usual: [early(duplicated)], alone: [unproven], control: [baselineState, stock(4)] },
    ['1: not-tested'],
  ],
  ['nor has one that is stuck before its fault', { usual: [early(noStart)], alone: [unproven] }, ['1: not-tested']],
  [
    'work that varies before the fault is a warning if it does so once',
    { usual: [early(duplicated)], alone: [same] },
    ['1: not-confirmed duplicated'],
  ],
  ['and is never put down to the fault', { usual: [early(duplicated)], alone: [early(duplicated)] }, ['work-varies']],
  ['a run without evidence is repeated alone', { usual: [unproven], alone: [same] }, ['1: same']],
  ['two runs without evidence are not a pass', { usual: [unproven], alone: [unproven] }, ['1: not-tested']],
  ['a schedule that cannot apply is not repeated', { usual: [batched] }, ['1: no-occasion']],
  [
    'a difference that first appears with longer limits is confirmed',
    { usual: [unproven], alone: [lost, lost] },
    ['1: finding lost'],
  ],
  [
    'a difference that our restart hid is confirmed',
    { usual: [revived], again: [lost], alone: [lost] },
    ['1: finding lost'],
  ],
  ['a confirmation run without evidence is repeated', { usual: [lost], alone: [unproven, lost] }, ['1: finding lost']],
  [
    'a confirmation run that needed our restart is repeated',
    { usual: [lost], alone: [revived, lost] },
    ['1: finding lost'],
  ],
  [
    'reruns without evidence do not refute a finding',
    { usual: [lost], alone: [unproven, unproven] },
    ['1: not-tested'],
  ],
  ['a rerun that cannot apply does not refute a finding', { usual: [lost], alone: [batched] }, ['1: not-tested']],
])('%s', async (_, runs, outcomes) => {
  expect(await outcomesOf(runs)).toEqual(outcomes);
});

test('an accepted warning does not hide a question', async () => {
  const blocking: ScheduleRun = {
    ...same,
    evidence: { kind: 'tested', warning: { name: 'head-of-line', milliseconds: 3000 } },
  };
  const questions = [{ entry: 'stock.note' } as ScheduleRun['questions'][number]];
  const usual = [blocking, { ...blocking, questions }];
  expect(await outcomesOf({ usual, intended: ['head-of-line'] })).toEqual(['1: policy', '2: same']);
});

test('a predicted recovery schedule runs once, and is reported only if it is final', async () => {
  const recoveries = {
    predict: () => ['1+1a', '2+1a'].map(scheduleWithId),
    finalize: () => [scheduleWithId('1+1a')],
    runs: [same, same],
  };
  expect(await outcomesOf({ usual: [same, same], recoveries })).toEqual(['1+1a: same', '1: same', '2: same']);
});

test('a stress seed that runs out of time is untested only if the user replays it', () => {
  const severity = (replay: string[] | null) => scheduleSeverity(outOfTimeResult(createStressSchedule(1), replay));
  expect([['stress-1'], ['stress'], null].map(severity)).toEqual(['inconclusive', 'inconclusive', 'inapplicable']);
});

test.each([
  { live: 2, readsSnapshots: false },
  { live: 12, readsSnapshots: false },
  { live: 12, readsSnapshots: true },
])('the leading schedules start before all others: %o', async ({ live, readsSnapshots }) => {
  const kinds = ['kill', 'error', 'twice', 'deploy', 'hold', 'poison', 'statement'] as const;
  // If the service reads snapshots, a held side effect must run alone.
  const faultPoint = { change: { kind: 'produce', topic: 't' }, input: 0, occurrence: 1, next: null } as const;
  const schedules = kinds.map((kind) => ({
    ...scheduleWithId(kind),
    kind,
    faults: kind === 'hold' ? [{ kind, faultPoint }] : [],
  }));
  const started: string[] = [];
  const executor = {
    baseline: { resources: { service: shop('right') }, runs: [{ readsSnapshots }] },
    queue: { limits: { live } },
    async run({ id }: Schedule) {
      started.push(id);
      return same;
    },
  } as unknown as RunExecutor;
  const runner = new ScheduleRunner(executor, {
    entryKey: () => '',
    onResult() {},
    onSuspected() {},
    fail: () => expect.unreachable(),
  });
  await runner.run(schedules, undefined, schedules.slice(-3));
  expect([started.slice(0, 3).sort(), started.length]).toEqual([['hold', 'poison', 'statement'], kinds.length]);
});

test('Blocked counts only if it also occurs in a run that is alone', async () => {
  const faults = [{ kind: 'garbage', input: 0 }] as const;
  const blocks: ScheduleRun = { ...same, poisonHandling: { name: 'blocks' } };
  const drops: ScheduleRun = { ...same, poisonHandling: { name: 'drops' } };
  expect([
    await outcomesOf({ faults, usual: [blocks], alone: [blocks] }),
    await outcomesOf({ faults, usual: [blocks], alone: [drops] }),
    await outcomesOf({ faults, usual: [drops] }),
  ]).toEqual([['1: poison blocks'], ['1: poison drops'], ['1: poison drops']]);
});
