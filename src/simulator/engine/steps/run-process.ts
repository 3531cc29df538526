import { limits } from '../../../common/base/limits.ts';
import { isApplied, NEXT_LINE } from '../../../common/model/names.ts';
import { siteText } from '../../../common/model/operation-site.ts';
import { recordName } from '../../../common/model/record.ts';
import { endsWithDrain, listInvariants } from '../../scenario/scenario.ts';
import type { StopCondition } from '../../scenario/steps/world/run.ts';
import type { FaultPlan } from '../operations/fault-plan.ts';
import type { Process, UnitRunResult } from '../participants/process.ts';
import { type StepOrigin, skipStep } from './skip-step.ts';

/** Runs one unit of work, or pauses it before the operation `until`. */
export async function runOneUnit(
  process: Process,
  plan: FaultPlan,
  until: Exclude<StopCondition, 'idle'> | null,
  origin: StepOrigin,
): Promise<void> {
  const onEnd = (result: UnitRunResult) => {
    if (result === 'waiting') process.whenResumed(async (laterResult) => onEnd(laterResult));
    // Record a skip if the unit ended without reaching `until`. A crash does not count: the step's fault caused it.
    else if (until && until.operation !== NEXT_LINE && result !== 'paused' && result !== 'dead') {
      const { occurrence } = until;
      const subject = siteText(until);
      const handlerFlag = process.spec.externalHandler && ({ byExternalHandler: true } as const);
      skipStep(process.world.recorder, { why: 'never-came', subject, occurrence, ...handlerFlag }, origin);
    }
  };
  onEnd(await process.runUnit(plan, until));
}

/**
 * Runs the process until it is idle. If it has to wait for a reply, this returns early and the work continues when the
 * reply arrives.
 */
export async function runUntilIdle(process: Process, plan: FaultPlan, origin: StepOrigin): Promise<void> {
  const result = await runUnits(process, plan);
  if (process.state === 'waiting')
    process.whenResumed(async (end) => {
      // A poller whose send has timed out would otherwise try again for as long as the outage lasts.
      if (end !== 'idle' || !process.world.broker.outages.isDown) await runUntilIdle(process, plan, origin);
    });
  const { recorder, options } = process.world;
  const skip = { why: 'endless', subject: process.name } as const;
  if (result === 'endless') skipStep(recorder, skip, origin);
  // An invariant would hold for only a part of the work, unless the drain goes on with the rest.
  else if (process.hasReachedLimit && listInvariants(options.branch).length > 0 && !endsWithDrain(options.branch))
    skipStep(recorder, { ...skip, details: { limit: process.consumer ? 'requeues' : 'busyPolls' } }, origin);
}

interface UnitOptions {
  readonly maxAttempts?: number;
  readonly maxUnits?: number;
  readonly onUnit?: (result: UnitRunResult) => void;
}

/**
 * Runs units of work while the process is ready and finds work. Returns `busy` if it found any, and `endless` if it
 * keeps failing on one record or reaches the limit of units. `onUnit` gets the result of each unit.
 */
export async function runUnits(
  process: Process,
  plan: FaultPlan,
  { maxAttempts = limits.attemptsPerRecord, maxUnits = limits.unitsPerStep, onUnit }: UnitOptions = {},
): Promise<'busy' | 'idle' | 'endless'> {
  const recorder = process.world.recorder;
  // The records of different partitions may fail in turn.
  const attemptsByRecord = new Map<string, number>();
  for (let unit = 0; unit < maxUnits; unit++) {
    if (process.state !== 'ready') return unit > 0 ? 'busy' : 'idle';
    const firstEventIndex = recorder.events.length;
    const result = await process.runUnit(plan, null);
    onUnit?.(result);
    // A unit hit by a fault shows neither that the process is idle nor that it is stuck.
    const hadFault = recorder.events
      .slice(firstEventIndex)
      .some((event) => event.kind === 'operation' && event.fault !== null);
    const mayHaveMoreWork = result === 'handled' || (result === 'idle' && hadFault);
    if (!mayHaveMoreWork) return unit > 0 ? 'busy' : 'idle';
    const lastOutcome = result === 'handled' ? recorder.lastConcluded.get(process.name) : undefined;
    if (!lastOutcome || isApplied(lastOutcome.outcome) || hadFault) {
      attemptsByRecord.clear();
      continue;
    }
    const record = recordName(lastOutcome.record);
    const attempts = (attemptsByRecord.get(record) ?? 0) + 1;
    attemptsByRecord.set(record, attempts);
    if (attempts >= maxAttempts) return 'endless';
  }
  return 'endless';
}
