import type { LogRecord } from '../../common/model/record.ts';
import type { RowChange, SqlValue } from '../../common/model/sql.ts';

/** Trace events about tables, logs, offsets and external systems. */

export interface RowsCommitted {
  readonly kind: 'rows-committed';
  readonly database: string;
  readonly changes: readonly RowChange[];
  /** The commit's number in the primary's log. Present only for replicas and their primaries. */
  readonly position?: number;
}

/** A producer accepted a record but has not sent it to the broker yet. */
export interface RecordQueued {
  readonly kind: 'record-queued';
  readonly actor: string;
  readonly topic: string;
  readonly partition: number;
  readonly key: string | null;
  readonly event: string | null;
}

export interface RecordAppended {
  readonly kind: 'record-appended';
  /** Set if the topic holds the record before the first step. */
  readonly initial?: true;
  readonly record: LogRecord;
  readonly event: string | null;
  /**
   * The log end offset. Present only if the record's batch ends with a gap, so that the log does not end right after
   * the record.
   */
  readonly logEnd?: number;
  /** Present if the record belongs to the open transaction of this `transactional.id`. */
  readonly transactionalId?: string;
}

/** The records below `offset` were deleted. */
export interface LogStartMoved {
  readonly kind: 'log-start-moved';
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  readonly offset: number;
  readonly cause: 'retention-time' | 'retention-size' | 'delete-records';
}

/** A failover lost the records at and above `offset`. */
export interface LogTruncated {
  readonly kind: 'log-truncated';
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  readonly offset: number;
}

export interface PartitionsAdded {
  readonly kind: 'partitions-added';
  readonly topic: string;
  /** The new total. */
  readonly partitions: number;
}

export interface OffsetCommitted {
  readonly kind: 'offset-committed';
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly previous: number | null;
  readonly offset: number;
  /** The participant that committed; null for the scenario's initial offsets, and for a reset. */
  readonly process: string | null;
  /** Set if a `reset-offsets` step committed it. */
  readonly isReset?: true;
  /** Set for a commit in the background: an auto-commit, or an asynchronous commit that no step waits for. */
  readonly unasked?: true;
  /** Present if the offset was committed by a transaction. */
  readonly transactionalId?: string;
}

/** Whether the scenario starts with this offset, so that the records below it were handled before the run. */
export function isInitialOffset({ process, isReset }: OffsetCommitted): boolean {
  return process === null && !isReset;
}

/** The broker deleted a committed offset after its retention period (rule C14). */
export interface OffsetExpired {
  readonly kind: 'offset-expired';
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** A call to an external system, which cannot be rolled back. */
export interface EffectDone {
  readonly kind: 'effect-done';
  readonly actor: string;
  readonly effect: string;
  readonly event: string | null;
  /** The idempotency key, if the call had one. */
  readonly key?: string;
}

/** The result of a custom invariant's query. Any row is a violation. */
export interface QueryAnswered {
  readonly kind: 'query-answered';
  readonly invariant: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
}

export interface BrokerChanged {
  readonly kind: 'broker-changed';
  readonly text: string;
  /** Present if the change pauses a topic's replication or ends the pause. */
  readonly replication?: { readonly topic: string; readonly isPaused: boolean };
}
