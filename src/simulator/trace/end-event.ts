/** Trace events about the end of a run. */
import type { FaultKind } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';

/** A fault that matched no operation of its step. It makes the run inconclusive. */
export interface FaultUnfired {
  readonly kind: 'fault-unfired';
  readonly step: number;
  readonly line: number;
  readonly operation: Operation;
  readonly codeLine?: number;
  readonly fault: FaultKind;
  readonly occurrence: number;
  /** Set for an external handler, which is not required to send the operation. The run then remains conclusive. */
  readonly byExternalHandler?: true;
}

/** Why the run abandoned PostgreSQL: a limit was exceeded, it stopped replying (`broken`), or the server is gone. */
export type StopReason =
  | 'statement-time'
  | 'scenario-time'
  | 'memory'
  | 'answer-rows'
  | 'answer-bytes'
  | 'loop-lines'
  | 'broken'
  /** An external handler failed; the preceding `program-failed` event says how. */
  | 'program'
  | 'server-gone';

/** The run ends early because PostgreSQL's state is no longer known. It makes the run inconclusive. */
export interface RunStopped {
  readonly kind: 'run-stopped';
  readonly step: number;
  /** The line in the scenario file; null after the last step. */
  readonly line: number | null;
  readonly why: StopReason;
  /** The exceeded limit in milliseconds, bytes or rows; null if the reason is not a limit. */
  readonly limit: number | null;
}

/** Starts the drain, in which every process finishes its work, restarts once and runs until idle. */
export interface DrainBegan {
  readonly kind: 'drain-began';
  /** Marks the second phase of a drain that left work unfinished, in which time passes. */
  readonly isRecovery?: true;
}

export interface RunEnded {
  readonly kind: 'run-ended';
  /** Participants that have an open transaction or wait for a reply. */
  readonly unfinished: readonly string[];
  /** Sessions that are still blocked by another session. */
  readonly blocked: readonly string[];
}
