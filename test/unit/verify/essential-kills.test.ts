import { expect, test } from 'vitest';
import { holdKind } from '../../../src/verify/kinds/hold.ts';
import { killKind } from '../../../src/verify/kinds/kill.ts';
import { lostReplyKind } from '../../../src/verify/kinds/lost-reply.ts';
import { outageKind } from '../../../src/verify/kinds/outage.ts';
import { type FaultPoint, firstFaultPoint, type SideEffectFault } from '../../../src/verify/model/schedule.ts';
import { sideEffectKey } from '../../../src/verify/model/side-effect.ts';
import { findEssentialKills } from '../../../src/verify/plan/essential-kills.ts';
import { assignIds, type ScheduleDraft } from '../../../src/verify/plan/planning.ts';
import { selectQuickSchedules } from '../../../src/verify/plan/quick.ts';
import { createPlanning, toEffect } from '../../support/verify/planning.ts';

const toKills = (text: string) =>
  text.split(', ').map((kill) => ({ kind: kill.slice(0, 4), change: toEffect(kill.slice(5)) }));

const pipeline = 'write a@x, produce t@x, fetch t, write b@x, write c@y, write d@y, ack g t@y';

test.each([
  ['a process for each role', 2, pipeline, 'kill write a, kill write c, hold write c'],
  [
    'processes that cannot be told apart',
    2,
    'write a, produce t, fetch t, write b, ack g t',
    'kill write a, kill write b, hold write b',
  ],
  [
    'a relay beside its consumer',
    1,
    'write outbox, produce relayed, fetch relayed, produce relayed, mark outbox, write b, write c, ack g relayed',
    'kill write outbox, hold write b',
  ],
  [
    'two groups in a row',
    1,
    'fetch s, write a, produce t, ack g s, fetch t, write b, write c, ack h t',
    'kill write a, hold write a, hold write b',
  ],
  [
    'two groups that work at the same time',
    1,
    'fetch t, write a, write b, ack g t, ack h t',
    'kill write a, hold write a, hold write b, hold write a, hold write b',
  ],
  ['a group whose work is invisible', 1, 'write a, produce t, fetch t, ack g t', 'kill write a, kill produce t'],
  [
    'a fetch that returns before the produce that woke it',
    1,
    'write a, fetch t, produce t, write b, ack g t',
    'kill write a, hold write b',
  ],
])('the essential kills of %s', (_, processCount, steps, kills) => {
  expect(findEssentialKills(createPlanning(steps, processCount))).toEqual(toKills(kills));
});

test('a quick run adds the essential kills, and holds each commit of a handler', () => {
  const planning = createPlanning(pipeline, 2);
  const plan = [killKind, holdKind].flatMap((definition) => definition.plan(planning));
  const selected = selectQuickSchedules(plan, planning);
  expect(selected.map((schedule) => [schedule.kind, sideEffectKey(firstFaultPoint(schedule)!.change)])).toEqual(
    toKills('kill write a, hold write b, kill write c, hold write c, hold write d').map(({ kind, change }) => [
      kind,
      sideEffectKey(change),
    ]),
  );
});

test('a quick run has a hold that a later record can overtake', () => {
  const planning = createPlanning('fetch t, write a, ack g t', 1);
  const [serial] = holdKind.plan(planning);
  const withLaterRecord = (['backlog', 'spaced'] as const).map((way, index) => ({
    ...serial!,
    id: `hold-${index + 2}`,
    workload: { way, inputs: [0, 1], copies: 1 as const, interleaves: false },
  }));
  expect(selectQuickSchedules([serial!, ...withLaterRecord], planning).map(({ id }) => id)).toEqual([
    'hold-1',
    'hold-2',
  ]);
});

test.each([
  ['a backlog', ['race-1', 'race-2', 'race-3', 'race-4'], ['race-1', 'race-2']],
  ['an offset commit', ['race-4', 'race-3', 'race-2', 'race-1'], ['race-4', 'race-2']],
  ['the same pair', ['race-2', 'race-1', 'race-3', 'race-4'], ['race-2']],
])('a quick run races the first pair of inputs at a COMMIT, if the first race is that of %s', (_, order, expected) => {
  const planning = createPlanning('fetch t, write a, ack g t', 1);
  const [commit, offsetCommit] = planning.faultPoints.selected.map(({ faultPoint }) => faultPoint);
  const createRace = (way: 'backlog' | 'race', faultPoint: FaultPoint): ScheduleDraft<SideEffectFault> => ({
    workload: { way, inputs: [0, 1], copies: 1, interleaves: false },
    faults: [{ kind: 'delay', faultPoint }],
  });
  const races = assignIds('race', [
    createRace('backlog', commit!),
    createRace('race', commit!),
    createRace('race', commit!),
    createRace('race', offsetCommit!),
  ]);
  const prioritized = order.flatMap((id) => races.filter((race) => race.id === id));
  expect(selectQuickSchedules(prioritized, planning).map(({ id }) => id)).toEqual(expected);
});

test.each([
  ['an outage', outageKind],
  ['a lost reply', lostReplyKind],
])('a quick run has %s at each distinct call', (_, definition) => {
  const planning = createPlanning('write a, call bank, call bank, produce t, call mail, write b', 1);
  const selected = selectQuickSchedules(definition.plan(planning), planning);
  expect(selected.map((schedule) => firstFaultPoint(schedule)!.change)).toEqual(
    ['write a', 'call bank', 'call mail'].map(toEffect),
  );
});
