import type { LogRecord } from '../model/record.js';

export interface StoredRecord {
  readonly record: LogRecord;
  readonly event: string | null;
  /** The step that appended it. */
  readonly step: number;
}

export class PartitionState {
  start = 0;
  end = 0;
  /** The follower's log end while replication is paused; otherwise null. */
  followerEnd: number | null = null;
  readonly records: StoredRecord[] = [];

  constructor(
    readonly topic: string,
    readonly partition: number,
  ) {}

  /** The end of the log as consumers see it. Kafka's tools call it LOG-END-OFFSET. */
  get highWatermark(): number {
    return this.followerEnd ?? this.end;
  }

  /** Undefined if the record was deleted or is not written yet. */
  at(offset: number): StoredRecord | undefined {
    return this.records[offset - this.start];
  }
}
