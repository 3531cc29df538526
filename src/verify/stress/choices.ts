// Derives from the baseline what the stress plans of a service can vary, and what they must leave out.

import type { Baseline } from '../baseline/baseline.ts';
import { fetchKind } from '../kinds/fetch.ts';
import { restartKind } from '../kinds/restart.ts';
import { statementKind } from '../kinds/statement/statement.ts';
import type { ScheduleResult } from '../model/result.ts';
import { scheduleTrigger, type Trigger } from '../model/schedule.ts';
import { timing } from '../model/timing.ts';
import { isDeferred } from '../plan/deferred-work.ts';
import { distinctFaultPoints, sortFaultPoints } from '../plan/fault-points.ts';
import type { PlanningContext } from '../plan/planning.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleSeverity, severityByOutcome } from '../verdict/severity.ts';
import type { InputSource } from './input-source.ts';
import type { StressChoices, StressPlan } from './plan.ts';
import { keepSteps } from './plan-parts.ts';

/** A control run sends one input at a time. It should take about this long, but a plan keeps `minInputs`. */
const controlLimit = { milliseconds: 25_000, minInputs: 8 };

export function findChoices(planning: PlanningContext, inputs: InputSource): Omit<StressChoices, 'canUseCopies'> {
  const { baseline, faultPoints, deferredWork, canAddInstance } = planning;
  const points = distinctFaultPoints(
    sortFaultPoints(inputs.sources.flatMap((source) => faultPoints.byInput[source] ?? [])),
  );
  return {
    inputs,
    faultPoints: points,
    deferredFaultPoints: points.filter(({ change }) => isDeferred(deferredWork, change)),
    // A read-only session would stay that way after the faults have stopped, and so would a silent connection.
    statementFaults: statementKind
      .plan(planning)
      .flatMap(({ faults }) => faults.filter(({ trouble }) => trouble !== 'read-only')),
    serverFaults: [
      ...restartKind.plan(planning).flatMap(({ faults }) => faults.filter(({ isSilent }) => !isSilent)),
      ...fetchKind.plan(planning).flatMap(({ faults }) => faults),
    ],
    canAddInstance,
    // A transaction's marker takes an offset. A real cluster would keep our transactional id.
    allowsTransactions: baseline.mayShift && baseline.resources.realKafka === null,
  };
}

/** Cuts the plan of a service that handles inputs slowly, and leaves one restart to a service that starts slowly. */
export function fitToSpeed(plan: StressPlan, { runs }: Baseline): StressPlan {
  const { checkpoints } = runs[0];
  const times = checkpoints.slice(1).map(({ milliseconds }) => milliseconds);
  const inputTime = Math.max(1, ...times, runs[0].longestPause);
  const maxInputs = Math.max(controlLimit.minInputs, controlLimit.milliseconds / inputTime);
  const countInputsBefore = (index: number) => plan.steps.slice(0, index).flatMap(({ inputs }) => inputs).length;
  const shortenedPlan = keepSteps(plan, (index) => countInputsBefore(index) < maxInputs);
  if (runs.some(({ startMilliseconds }) => startMilliseconds < timing.slowStart)) return shortenedPlan;
  const restarts = shortenedPlan.steps.filter(({ fault }) => fault?.kind === 'kill' || fault?.kind === 'sigterm');
  const laterRestarts = restarts.slice(1);
  return {
    ...shortenedPlan,
    steps: shortenedPlan.steps.map((step) => (laterRestarts.includes(step) ? { ...step, fault: null } : step)),
  };
}

/** Whether the result is a bug that a stress schedule would only show again. */
export const isBug = (result: ScheduleResult): boolean => scheduleSeverity(result) === 'failed';

/** Returns the kinds of fault that already expose a found or known bug. */
export function findExposingTriggers(results: readonly ScheduleResult[], { known }: Service): Set<Trigger> {
  const knownFailures = known.filter(({ is }) => is.some((name) => severityByOutcome[name] === 'failed'));
  return new Set([
    ...results.filter(isBug).map(({ schedule }) => scheduleTrigger(schedule)),
    ...knownFailures.flatMap(({ after }) => after),
  ]);
}
