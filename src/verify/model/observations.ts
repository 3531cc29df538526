import type { Schedule } from './schedule.ts';
import type { TimelineEvent } from './timeline.ts';

/** What ended each of a run's waits. A property is missing if the run never got to that wait. */
export interface Observations {
  /** Set once the heartbeats are aged. With `other-difference`, the state then differed, but no work was unfinished. */
  downtime?: 'aged' | 'other-difference';
  hold?: { readonly end: 'acknowledged' | 'timeout'; readonly milliseconds: number };
  /** Set if the killed consumer would have kept its partitions for too long, had we not removed it from its group. */
  longSession?: { readonly group: string; readonly milliseconds: number };
  /** With `hasBlockedOthers`, unrelated work waited for a lock until the stall ended. */
  stall?: { readonly milliseconds: number; readonly hasBlockedOthers: boolean };
  outage?: {
    readonly end: 'attempts-used' | 'gave-up' | 'silence' | 'timeout';
    readonly attempts: number;
    readonly milliseconds: number;
    /** How long an outage must last to fail all these attempts. */
    readonly retryMilliseconds?: number;
    /** The length of the timeline when the outage ended. */
    readonly eventCount: number;
  };
  secondInstance?: 'joined' | 'standby' | 'port-taken' | 'absent';
  /** With `timeout`, the second instance has the record, but neither finished it nor waited for a lock. */
  takeover?: { readonly end: 'taken-over' | 'timeout'; readonly milliseconds: number };
  race?: 'overlapped' | 'serialized' | 'timeout';
  backlog?: 'built' | 'synchronous' | 'timeout';
  restart?: 'noticed' | 'timeout';
  /** Set if the consumer stopped visibly after a failed fetch or retention. `process` is null if none exited. */
  consumerStop?: { readonly process: string | null; readonly log?: readonly string[] };
  /** Set if a refused call or event was accepted in another form. */
  hasEvadedError?: true;
  /** With `overtaken`, a later event was read while the partition of an earlier one lagged. */
  laggingPartition?: 'overtaken' | 'not-spread' | 'not-stale' | 'dependent' | 'synchronous';
  /** Set if the topic's cleanup policy rules out retention. */
  isCompacted?: true;
  /** Set if the run stopped because an input that was sent out of order remained unhandled. */
  abandoned?: 'dependent' | 'timeout';
}

/** The journal of a run that found no difference. Unless it was abandoned, the service finished the inputs it got. */
export interface RunRecord {
  readonly schedule: Schedule;
  readonly firedFaults: number;
  readonly timeline: readonly TimelineEvent[];
  readonly observations: Readonly<Observations>;
  /** Whether this was the rerun with longer limits. */
  readonly isExtended: boolean;
}
