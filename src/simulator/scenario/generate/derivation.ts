import type { ScheduledStep } from './schedule.js';

/** Gives the instances of one consumer different partitions. */
export interface PartitionSplit {
  /** The key under `processes`. */
  readonly process: string;
  readonly partitions: number;
  /** The topics that get that many partitions, with their records spread over them. */
  readonly spreadTopics: readonly string[];
}

/** How a condition changes the user's scenario. Replay tokens store these keys. */
export interface Derivation {
  /** They replace the steps of the branch. */
  readonly steps: readonly ScheduledStep[];
  readonly instances?: readonly (readonly [process: string, count: number])[];
  readonly split?: PartitionSplit;
}
