import type { ScheduledStep } from './schedule.ts';

/** Gives the instances of one consumer different partitions. */
export interface PartitionSplit {
  /** The key under `processes`. */
  readonly process: string;
  readonly partitions: number;
  /** The topics that get that many partitions, with their records spread over them. */
  readonly spreadTopics: readonly string[];
}

/** Copies of one of the branch's inputs, by its index, each with a new identity. */
export interface Copies {
  readonly input: number;
  readonly count: number;
}

/** The table rejects every write between two times, in milliseconds from the start. */
export interface TableOutage {
  readonly database: string;
  readonly table: string;
  readonly after: number;
  readonly before: number;
}

/** How a condition changes the user's scenario. Replay tokens store these keys. */
export interface Derivation {
  /** They replace the steps of the branch. */
  readonly steps: readonly ScheduledStep[];
  readonly instances?: readonly (readonly [process: string, count: number])[];
  readonly split?: PartitionSplit;
  /** The topics whose records are spread over the partitions that they declare. */
  readonly spread?: readonly string[];
  /** Their steps follow `steps`. */
  readonly copies?: Copies;
  readonly outage?: TableOutage;
  /** The tables that fail together with that of `outage`. */
  readonly otherOutages?: readonly TableOutage[];
  /** The actors to add, which reset the offsets of their groups. */
  readonly admins?: readonly (readonly [group: string, name: string])[];
  /** The actors to add, which insert rows into their databases. */
  readonly writers?: readonly (readonly [database: string, name: string])[];
}
