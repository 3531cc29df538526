import { expect, test } from 'vitest';
import type { SideEffect } from '../../../../src/verify/model/schedule.ts';
import { planRerun } from '../../../../src/verify/run/reruns.ts';
import type { ScheduleRun } from '../../../../src/verify/run/run-schedule.ts';
import { changes, made } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const raceHolding = (effect: SideEffect) =>
  made({ ...sketches['no-inbox'], kind: 'race', usual: [effect], at: 0 }).result.schedule;
const runWith = (evidence: ScheduleRun['evidence']) => ({ end: 'same', evidence, fixedByRestart: null }) as ScheduleRun;

test('a race without overlap is repeated once if a heartbeat may have waited behind the held request', () => {
  const serialized = runWith({ kind: 'no-occasion', reason: 'serialized' });
  expect([
    planRerun(raceHolding(changes.offset), serialized, {}),
    planRerun(raceHolding(changes.offset), serialized, { failedAttempts: 1 }),
    planRerun(raceHolding(changes.offset), runWith({ kind: 'tested' }), {}),
    planRerun(raceHolding(changes.work), serialized, {}),
  ]).toEqual([{ failedAttempts: 1 }, null, null, null]);
});
