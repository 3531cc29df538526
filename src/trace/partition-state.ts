import { OffsetLog } from '../model/offset-log.js';
import type { LogRecord } from '../model/record.js';

export interface StoredRecord {
  readonly record: LogRecord;
  readonly event: string | null;
  /** The step that appended it. */
  readonly step: number;
}

export class PartitionState extends OffsetLog<StoredRecord> {
  #lastDeleted = -1;

  constructor(
    readonly topic: string,
    readonly partition: number,
  ) {
    super(({ record }) => record.offset);
  }

  get records(): readonly StoredRecord[] {
    return this.entries;
  }

  /** The lowest position from which a consumer has nothing more to read. */
  get afterLastRecord(): number {
    return Math.max(this.start, (this.entries.at(-1)?.record.offset ?? -1) + 1);
  }

  override deleteBefore(start: number): StoredRecord[] {
    const deleted = super.deleteBefore(start);
    this.#lastDeleted = deleted.at(-1)?.record.offset ?? this.#lastDeleted;
    return deleted;
  }

  /** Whether a jump from `from` to `to`, which is within the log, passes a record, even a deleted one. */
  skipsRecord(from: number, to: number): boolean {
    return from < to && (from <= this.#lastDeleted || this.between(from, to).length > 0);
  }
}
