import type { Baseline } from '../baseline/baseline.ts';
import type { Harness } from '../harness/harness.ts';
import type { CannotApplyReason, Evidence, UntestedOutcome } from '../model/evidence.ts';
import type { RunRecord } from '../model/observations.ts';
import type { Fault, FaultPoint, Schedule } from '../model/schedule.ts';
import type { PlanningContext } from '../plan/planning.ts';
import type { ControlRuns } from '../run/controls.ts';
import type { Injection, InjectionContext } from '../run/faults/injection.ts';
import type { Priority } from '../run/run-queue.ts';
import type { DriverContext, DriverOptions, ScheduleDriver } from '../run/schedule-driver.ts';
import type { Service } from '../service-file/service.ts';

/** Everything that distinguishes one kind of schedule from the others. */
export interface KindDefinition<Injected extends Fault = Fault> extends DriverOptions {
  plan(planning: PlanningContext): Schedule<Injected>[];
  /** Arms a planned fault. Its waits record what ended them in `Journal.observations`. */
  inject(fault: Injected, context: InjectionContext): Injection;
  /** Returns the service with the partitions that the schedule needs, if those of the baseline do not suffice. */
  adaptService?(schedule: Schedule, baseline: Baseline, failedAttempts: number): Service | null;
  /** Returns the driver of a kind that sends its inputs or checks the state in its own way. */
  createDriver?(harness: Harness, schedule: Schedule, context: DriverContext): ScheduleDriver | null;
  /** Starts the control run that the driver needs, if there is one. The schedule runs after it. */
  runControl?(schedule: Schedule, controls: ControlRuns, priority: Priority): Promise<unknown> | null;
  /** Decides what a run without a difference proves. */
  checkEvidence(run: RunRecord): Evidence;
  /** Returns how many runs the schedule gets, if chance may explain why its fault did not apply. The default is one. */
  countAttempts?(schedule: Schedule, reason: CannotApplyReason): number;
  /** Whether the fault is especially likely to reveal a bug here. Such a schedule runs first, and with `--quick`. */
  isLikelyToExposeBug(faultPoint: FaultPoint, isRequest: boolean, schedule: Schedule): boolean;
  /** Whether the schedule rarely finds a bug that the others miss. It then runs after them. */
  isLowPriority?(schedule: Schedule): boolean;
  /** Estimates how long the fault lasts, in milliseconds, unless it is brief. Long schedules start early. */
  estimateWait?(schedule: Schedule, baseline: Baseline): number;
  /** Returns the outcome if the service file alone rules the schedule out. */
  checkService?(service: Service): UntestedOutcome | null;
  /** The outcome if the time budget ends first, for a kind that must not make the verification inconclusive. */
  readonly whenOutOfTime?: UntestedOutcome;
  /** Set if the service's error handling in such a schedule gets a second fault in a recovery schedule. */
  readonly getsSecondFault?: true;
  /** Set if a correct service may be blocked for the whole recovery timeout. */
  readonly mayBlock?: true;
  /** Set if only a later input can expose its typical bug, so that `--quick` also runs a schedule that has one. */
  readonly needsLaterInput?: true;
  /** Set if the schedule is compared with a control run of its own, so that an idle one is rarely needed. */
  readonly hasOwnControl?: true;
}
