import { expect, test } from 'vitest';
import type { FaultPoint } from '../../../../src/verify/model/schedule.ts';
import type { InjectionContext } from '../../../../src/verify/run/faults/injection.ts';
import { StressFaults } from '../../../../src/verify/stress/faults.ts';

const faultPoint: FaultPoint = { change: { kind: 'produce', topic: 'out' }, input: 0, occurrence: 1, next: null };

test.each([
  [true, ['delay']],
  [false, []],
])('a rebalance is armed only if a second instance runs (%s)', async (hasSecondInstance, expected) => {
  const armed: string[] = [];
  const arm = (rule: { fault: { kind: string } }) => armed.push(rule.fault.kind);
  const servers = { onFired: new Map(), port: { faults: { arm } } };
  const faults = new StressFaults({ harness: { servers } } as unknown as InjectionContext);
  faults.hasSecondInstance = hasSecondInstance;
  await faults.arm({ kind: 'leave', faultPoint });
  expect(armed).toEqual(expected);
});
