// A shorter schedule must show the same bug. These rules reject one that causes the violation by what it leaves out.

import { formatDuration, parseDuration } from '../../common/base/time.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { Schedule, ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { findRecoveryStart } from '../../simulator/trace/recovery-events.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';
import type { RunSetup } from '../free-run/setup.ts';

export function isAdvance({ script }: RunSetup, step: ScheduledStep): boolean {
  if ('yaml' in step) return step.yaml.startsWith('advance:');
  return 'step' in step && script.advances.some(({ index }) => index === step.step);
}

/** Joins the adjacent steps in which the clock moved for a module's timers. */
export function mergeTicks({ scenario }: RunSetup, steps: readonly ScheduledStep[]): readonly ScheduledStep[] {
  if (!scenario.processes.some(({ module }) => module)) return steps;
  const readDuration = (step: ScheduledStep | undefined) =>
    step && 'yaml' in step && step.isLateAdvance && !step.isEarly && !step.isExtension && !step.label
      ? parseDuration(step.yaml.replace('advance: ', ''))
      : null;
  const merged: ScheduledStep[] = [];
  for (const step of steps) {
    const earlier = readDuration(merged.at(-1));
    const later = readDuration(step);
    if (earlier === null || later === null) merged.push(step);
    else merged.splice(-1, 1, { yaml: `advance: ${formatDuration(earlier + later)}`, isLateAdvance: true });
  }
  return merged;
}

export function isSlowStep(step: ScheduledStep | undefined): boolean {
  return step !== undefined && 'isEarly' in step;
}

export function isShutdown(step: ScheduledStep | undefined): boolean {
  return step !== undefined && 'restart' in step && step.isShutdown === true;
}

/** For a scenario without a correct variant to compare with: whether `shorter` lacks a request, or time that an actor needs. */
export function omitsInput(
  setup: RunSetup,
  steps: readonly ScheduledStep[],
  shorter: readonly ScheduledStep[],
  run: Run,
): boolean {
  const omitsAny = (matches: (step: ScheduledStep) => boolean) =>
    shorter.filter(matches).length < steps.filter(matches).length;
  if (omitsAny((step) => 'request' in step)) return true;
  // Recovery gives time to processes, but an actor runs only its steps.
  const hasWorkingActor =
    [...setup.plans.values()].some(({ role }) => role !== null) || setup.scenario.processes.length === 0;
  const lacksWork =
    findRecoveryStart(run.trace) >= 0 ||
    run.invariants.some(({ name, verdict }) => name === 'drained' && verdict === 'violated');
  return hasWorkingActor && lacksWork && omitsAny((step) => isAdvance(setup, step));
}

interface ExecutedSchedule {
  readonly schedule: Schedule;
  readonly run: Run;
}

/** Whether `shorter` lets the clock jump over work. The search moves it late only when all earlier work is done. */
export function jumpsOverWork(original: ExecutedSchedule, shorter: ExecutedSchedule): boolean {
  const expected = describeLateAdvances(original);
  return describeLateAdvances(shorter).some((advance, index) => advance !== expected[index]);
}

/** Describes each late advance by its duration, and by the amount of work before it. */
function describeLateAdvances({ schedule, run }: ExecutedSchedule): string[] {
  const advances: string[] = [];
  let progressCount = 0;
  for (const event of run.trace) {
    const step = event.kind === 'step-began' ? schedule.steps[event.step - 1] : undefined;
    if (step && 'yaml' in step && step.isLateAdvance) advances.push(`${step.yaml} ${progressCount}`);
    if (isProgress(event)) progressCount++;
  }
  return advances;
}

/**
 * Whether a step has the effect of a fault that the schedule does not show: it restarts a process that has not crashed,
 * leaves one frozen, or hands a request to a process that is busy, and may therefore drop it.
 */
export function hidesFault({ trace, branch }: Run, { steps }: Schedule): boolean {
  const hasStep = (action: string) => steps.some((step) => 'yaml' in step && step.yaml.startsWith(`${action}:`));
  if (hasStep('freeze') && !hasStep('thaw')) return true;
  const lastUnits = new Map<string, number>();
  for (const { began, events } of groupBySteps(trace)) {
    const step = branch.steps[began.step - 1];
    const operations = eventsOf(events, 'operation');
    const lastUnit = lastUnits.get(began.actor ?? '');
    const isPlainRestart = step?.action === 'restart' && !isShutdown(steps[began.step - 1]);
    // An actor's unit is always 0.
    if (lastUnit && isPlainRestart && eventsOf(events, 'process').some(({ state }) => state === 'stopped')) return true;
    if (
      step?.action === 'run' &&
      step.request &&
      operations.some(({ actor, unit }) => actor === step.actor && unit === lastUnit)
    )
      return true;
    for (const { actor, unit } of operations) lastUnits.set(actor, unit);
  }
  return false;
}
