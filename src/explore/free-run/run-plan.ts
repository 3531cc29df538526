import type { ActorPlan } from './actor-plan.ts';
import type { Script } from './script.ts';
import type { TimeDependence } from './time-use.ts';

/** What the participants of a free run do. */
export interface RunPlan {
  readonly script: Script;
  readonly plans: ReadonlyMap<string, ActorPlan>;
  readonly time: TimeDependence;
  /** What depends on time after a `late-advance`. */
  readonly lateTime: TimeDependence;
  /** The processes that may get a failed record again without a restart. */
  readonly redeliverableProcesses: readonly string[];
  /** Makes the errors that no fault caused part of the state. */
  readonly tracksErrors?: boolean;
  /** A schedule that violates only these counts as correct. */
  readonly ignoredInvariants?: readonly string[];
  /** Whether the `advance` step stands for the condition `pauses`. */
  readonly hasPause?: boolean;
}
