import { assertDefined } from '../../../common/base/assert.ts';
import { notTested, tested } from '../../model/evidence.ts';
import type { Fault } from '../../model/schedule.ts';
import type { KindDefinition } from '../definition.ts';
import { errorKind } from '../error.ts';
import { killKind } from '../kill.ts';
import { outageKind } from '../outage.ts';
import { poisonKind } from '../poison/poison.ts';
import { cannotApply, requireWorkload } from '../requirements.ts';
import { statementKind } from '../statement/statement.ts';

/** The kinds that inject the two faults of a recovery schedule. */
const kindByFault = new Map<Fault['kind'], KindDefinition>([
  ['kill', killKind],
  ['error', errorKind],
  ['outage', outageKind],
  ['statement', statementKind],
  ['garbage', poisonKind],
  ['refusal', poisonKind],
]);

const kindOf = (fault: Fault | undefined) => assertDefined(fault && kindByFault.get(fault.kind), 'kind of the fault');

/** Adds a second fault to a schedule. `planRecoveries` derives these from the results of their parents. */
export const recoveryKind: KindDefinition = {
  plan: () => [],
  inject: (fault, context) => kindOf(fault).inject(fault, context),
  createDriver: (harness, schedule, context) =>
    kindOf(schedule.faults[0]).createDriver?.(harness, schedule, context) ?? null,
  runControl: (schedule, controls, priority) =>
    kindOf(schedule.faults[0]).runControl?.(schedule, controls, priority) ?? null,
  checkEvidence(run) {
    const { schedule, firedFaults } = run;
    if (firedFaults === schedule.faults.length) return requireWorkload(run) ?? tested;
    // The parent's run had the targeted side effect, so one run without it is not enough.
    return firedFaults > 0 && run.isExtended ? cannotApply('not-needed') : notTested({ name: 'not-fired' });
  },
  isLikelyToExposeBug: () => false,
};
