import { expect, test } from 'vitest';
import type { Fault } from '../../../../src/verify/model/schedule.ts';
import type { StressPlan } from '../../../../src/verify/stress/plan.ts';
import { createStressSchedule } from '../../../../src/verify/stress/selection.ts';
import { toStressResult } from '../../../../src/verify/stress/stress-runner.ts';
import { outcomeName } from '../../../../src/verify/verdict/severity.ts';

const plan = { steps: [], maxFetchBytes: null } as unknown as StressPlan;
const restart: Fault = { kind: 'server-restart', input: 0, server: 'kafka' };

test.each([
  ['a seed with a fault', [restart], null, 'same'],
  ['a seed without faults', [], null, 'undecided'],
  ['the replay of a shrunk run without faults', [], '1', 'same'],
])('the correct result of %s', (_, firedFaults, parts, name) => {
  const seed = createStressSchedule(1);
  const schedule = { ...seed, workload: { ...seed.workload, parts } };
  const attempt = {
    plan,
    verdict: { kind: 'same' },
    firedFaults,
    hadSecondInstance: false,
    start: null,
    timeline: [],
  } as const;
  expect(outcomeName(toStressResult(schedule, attempt, { fullPlan: plan, canUseCopies: true }))).toBe(name);
});
