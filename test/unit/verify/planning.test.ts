import { expect, test } from 'vitest';
import type { RowChange } from '../../../src/common/model/sql.ts';
import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import { planRaces } from '../../../src/verify/kinds/race/plan.ts';
import { planStatementFaults } from '../../../src/verify/kinds/statement/plan.ts';
import { firstFaultPoint, type Schedule } from '../../../src/verify/model/schedule.ts';
import { sideEffectKey, toCommitEffect } from '../../../src/verify/model/side-effect.ts';
import { planBacklogs } from '../../../src/verify/plan/backlogs.ts';
import { findDeferredWork } from '../../../src/verify/plan/deferred-work.ts';
import { findFaultPoints } from '../../../src/verify/plan/fault-points.ts';
import { assignIds, type PlanningContext, planAtEveryFaultPoint } from '../../../src/verify/plan/planning.ts';
import { request, shop } from '../../support/verify/shop.ts';
import { commit, event, state, table, trainChecker } from './compare/states.ts';

// Each request fills an outbox whose event has only one of its columns, under another name. A leader renews its lease.
const service = shop('outbox', { input: [request('anna'), request('boris')] });
const outbox = (sent: string) => table('pending: customer key, amount int4, sent bool', ['anna', 30, sent]);
const insert = commit([], [outbox('f')]);
const mark = commit([outbox('f')], [outbox('t')]);
const end = state(outbox('t'), event('out', null, { who: 'anna' }));
const committed = (rows: RowChange[]) => ({ effect: toCommitEffect(rows), rows });
const renewal: RowChange[] = [{ table: 'leader', kind: 'update', before: ['1'], after: ['2'] }];
const checkpoint = {
  state: end,
  sideEffects: [committed(insert), { effect: { kind: 'produce', topic: 'out' }, rows: [] }, committed(mark)],
  statements: ['INSERT INTO pending', 'UPDATE pending'].map((text, writesBefore) => ({
    kind: 'write',
    text,
    shape: text,
    writesBefore,
  })),
};
const withRenewal = { ...checkpoint, sideEffects: [committed(renewal), ...checkpoint.sideEffects] };
const run = { end, polled: ['pending'], checkpoints: [checkpoint, checkpoint, withRenewal] };
const { checker } = trainChecker(() => end, {
  input: service.input,
  producedBefore: [0, 1],
  polled: ['pending'],
  commits: [insert, mark],
});
const baseline = {
  checker,
  runs: [run, run],
  resources: { service },
  subscriptions: { readers: [], topics: [], slots: [] },
  idleWrites: ['leader'],
} as unknown as Baseline;

const planningFor = (baseline: Baseline): PlanningContext => ({
  service,
  baseline,
  faultPoints: findFaultPoints(service, baseline),
  deferredWork: findDeferredWork(baseline),
  allowsSecondInstance: false,
  canAddInstance: false,
});

function describeSchedule(schedule: Schedule): string {
  const change = firstFaultPoint(schedule)?.change;
  const target = change?.kind === 'commit' ? change.writes[0]?.kind : change?.kind;
  return [schedule.id, schedule.faults[0]?.kind, target].join(' ').trim();
}

test('an outbox whose event has one renamed column gets a backlog', () => {
  expect(
    assignIds('backlog', planBacklogs(planningFor(baseline)).backlog).map(describeSchedule),
  ).toMatchInlineSnapshot(`
    [
      "backlog-1",
      "backlog-2 error update",
      "backlog-3 kill update",
      "backlog-4 error produce",
      "backlog-5 kill produce",
      "backlog-6 error update",
      "backlog-7 kill update",
      "backlog-8 error produce",
      "backlog-9 kill produce",
    ]
  `);
});

test('a deadlock in the first write of a transaction is numbered after the other statement faults', () => {
  const faults = planStatementFaults(planningFor(baseline)).flatMap((draft) => draft.faults);
  expect(faults.map(({ shape, trouble }) => `${shape}: ${trouble}`)).toEqual([
    'INSERT INTO pending: read-only',
    'UPDATE pending: deadlock',
    'UPDATE pending: dead-connection',
    'INSERT INTO pending: deadlock',
  ]);
});

test('a heartbeat gets no schedules, and leaves no gap in the ids', () => {
  const planning = planningFor(baseline);
  const schedules = [...planAtEveryFaultPoint(planning, 'kill', 'a'), ...assignIds('race', planRaces(planning))];
  expect(schedules.map(describeSchedule)).toMatchInlineSnapshot(`
    [
      "1a kill insert",
      "2a kill update",
      "3a kill produce",
      "4a kill insert",
      "5a kill update",
      "6a kill produce",
      "race-1 delay insert",
      "race-2 delay update",
    ]
  `);
});

test('the commits of an input in a table with background writes get schedules', () => {
  const plan = (inputCommitKeys: string[]) => {
    const planning = planningFor({ ...baseline, idleWrites: ['leader', 'pending'], inputCommitKeys });
    return planAtEveryFaultPoint(planning, 'kill', 'a').map(describeSchedule);
  };
  expect([plan([]), plan([sideEffectKey(toCommitEffect(mark))])]).toMatchInlineSnapshot(`
    [
      [
        "1a kill produce",
        "2a kill produce",
      ],
      [
        "1a kill update",
        "2a kill produce",
        "3a kill update",
        "4a kill produce",
      ],
    ]
  `);
});

test('an ignored outbox gets the same backlogs', () => {
  const options = { input: service.input, producedBefore: [0, 1], polled: ['pending'], commits: [insert, mark] };
  const ignoring = trainChecker(() => end, { ...options, ignore: ['pending'] }).checker;
  expect(planBacklogs(planningFor({ ...baseline, checker: ignoring }))).toEqual(planBacklogs(planningFor(baseline)));
});
