import { OffsetLog } from '../../common/model/offset-log.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { LogCompacted, ReplicasChanged } from './log-event.ts';
import type { LogStartMoved } from './store-event.ts';
import type { MarkerAppended, TransactionOutcome } from './transaction-event.ts';

/**
 * A transaction in one partition, shared by all its records there. Its state changes when the transaction marker is
 * appended.
 */
export interface RecordTransaction {
  /** The producer's `transactional.id`. */
  readonly id: string;
  readonly firstOffset: number;
  state: 'open' | TransactionOutcome;
}

export interface StoredRecord {
  readonly record: LogRecord;
  readonly event: string | null;
  /** The step that appended the record. */
  readonly step: number;
  /** Absent for a record outside a transaction. */
  readonly transaction?: Readonly<RecordTransaction>;
}

export interface StoredMarker extends Pick<MarkerAppended, 'offset' | 'transactionalId' | 'outcome'> {
  readonly step: number;
}

export type LogChange = LogStartMoved | MarkerAppended | LogCompacted | ReplicasChanged;

interface EndedTransaction {
  readonly markerOffset: number;
  readonly transaction: RecordTransaction;
}

export function isAborted(stored: StoredRecord | undefined): boolean {
  return stored?.transaction?.state === 'aborted';
}

/** Whether the record is outside a transaction, or in one that has committed. */
export function isCommitted({ transaction }: StoredRecord): boolean {
  return transaction === undefined || transaction.state === 'committed';
}

export function offsetOfEntry(entry: StoredRecord | StoredMarker): number {
  return 'record' in entry ? entry.record.offset : entry.offset;
}

export class PartitionState extends OffsetLog<StoredRecord> {
  readonly topic: string;
  readonly partition: number;
  /** The latest state; null unless the topic declares replicas. */
  replicas: ReplicasChanged | null = null;
  #markers: StoredMarker[] = [];
  /** The open transactions, by `transactional.id`. */
  readonly #openTransactions = new Map<string, RecordTransaction>();
  readonly #endedTransactions: EndedTransaction[] = [];
  /** The records that retention or compaction removed, by offset. */
  readonly #removed = new Map<number, StoredRecord>();
  readonly #compacted: StoredRecord[] = [];
  #lastDeletedOffset = -1;

  constructor(topic: string, partition: number) {
    super(({ record }) => record.offset);
    this.topic = topic;
    this.partition = partition;
  }

  get records(): readonly StoredRecord[] {
    return this.entries;
  }

  /** The transaction markers, oldest first. */
  get markers(): readonly StoredMarker[] {
    return this.#markers;
  }

  /** The records and the transaction markers, oldest first. */
  get recordsAndMarkers(): readonly (StoredRecord | StoredMarker)[] {
    return this.#markers.length === 0 ? this.entries : this.latest(this.entries.length + this.#markers.length);
  }

  /** Whether a transaction has ever written to the partition. */
  get hasTransactions(): boolean {
    return this.#openTransactions.size + this.#endedTransactions.length + this.#markers.length > 0;
  }

  /** The records that compaction removed, in the order of their removal. */
  get compacted(): readonly StoredRecord[] {
    return this.#compacted;
  }

  override get highWatermark(): number {
    return this.replicas?.highWatermark ?? super.highWatermark;
  }

  /** A `read_committed` consumer reads only below this offset. */
  get lastStableOffset(): number {
    let stableOffset = this.highWatermark;
    for (const { firstOffset } of this.#openTransactions.values())
      stableOffset = Math.min(stableOffset, Math.max(firstOffset, this.start));
    // A transaction also blocks `read_committed` consumers until its marker is replicated.
    for (const { transaction } of this.#endedAbove(this.highWatermark))
      stableOffset = Math.min(stableOffset, Math.max(transaction.firstOffset, this.start));
    return stableOffset;
  }

  /** The lowest position from which a consumer has nothing more to read. */
  get afterLastRecord(): number {
    const lastOffset = this.entries.at(-1)?.record.offset ?? -1;
    return Math.max(this.start, lastOffset + 1);
  }

  /** The last `count` of the records and transaction markers, oldest first. `count` is above 0. */
  latest(count: number): (StoredRecord | StoredMarker)[] {
    const candidates = [...this.entries.slice(-count), ...this.#markers.slice(-count)];
    return candidates.sort((one, other) => offsetOfEntry(one) - offsetOfEntry(other)).slice(-count);
  }

  /** The record at `offset`, even if retention or compaction removed it. */
  atIncludingRemoved(offset: number): StoredRecord | undefined {
    return this.at(offset) ?? this.#removed.get(offset);
  }

  /** The open transaction of `id` in this partition. It begins at `offset` if there is none yet. */
  getOrBeginTransaction(id: string, offset: number): RecordTransaction {
    const transaction = this.#openTransactions.get(id) ?? { id, firstOffset: offset, state: 'open' };
    this.#openTransactions.set(id, transaction);
    return transaction;
  }

  apply(event: LogChange, step: number): void {
    if (event.kind === 'log-start-moved') this.deleteBefore(event.offset);
    else if (event.kind === 'marker-appended') this.#appendMarker({ ...event, step });
    else if (event.kind === 'log-compacted') this.#compact(event.offsets);
    else this.replicas = event;
  }

  #appendMarker(marker: StoredMarker): void {
    const transaction = this.#openTransactions.get(marker.transactionalId);
    this.#openTransactions.delete(marker.transactionalId);
    if (transaction) {
      transaction.state = marker.outcome;
      this.#endedTransactions.push({ markerOffset: marker.offset, transaction });
    }
    this.#markers.push(marker);
    this.extendTo(marker.offset + 1);
  }

  #compact(offsets: readonly number[]): void {
    const compactedOffsets = new Set(offsets);
    this.#markers = this.#markers.filter(({ offset }) => !compactedOffsets.has(offset));
    for (const stored of this.removeWhere(({ record }) => compactedOffsets.has(record.offset))) {
      this.#compacted.push(stored);
      this.#removed.set(stored.record.offset, stored);
    }
  }

  override deleteBefore(start: number): StoredRecord[] {
    const deleted = super.deleteBefore(start);
    for (const stored of deleted) this.#removed.set(stored.record.offset, stored);
    this.#markers = this.#markers.filter(({ offset }) => offset >= start);
    this.#lastDeletedOffset = deleted.at(-1)?.record.offset ?? this.#lastDeletedOffset;
    return deleted;
  }

  /** Truncates the log. A transaction that loses its marker but keeps some records becomes open again. */
  override truncate(end: number): StoredRecord[] {
    this.#markers = this.#markers.filter(({ offset }) => offset < end);
    const keptCount = this.#endedTransactions.length - this.#endedAbove(end).length;
    const withLostMarker = this.#endedTransactions.splice(keptCount);
    for (const [id, { firstOffset }] of this.#openTransactions)
      if (firstOffset >= end) this.#openTransactions.delete(id);
    for (const { transaction } of withLostMarker.filter(({ transaction }) => transaction.firstOffset < end)) {
      transaction.state = 'open';
      this.#openTransactions.set(transaction.id, transaction);
    }
    for (const offset of this.#removed.keys()) if (offset >= end) this.#removed.delete(offset);
    return super.truncate(end);
  }

  /** Whether a jump from `from` to `to`, which is within the log, passes a record, even a deleted one. */
  skipsRecord(from: number, to: number): boolean {
    return from < to && (from <= this.#lastDeletedOffset || this.between(from, to).length > 0);
  }

  /** The transactions whose markers are at or above `offset`. */
  #endedAbove(offset: number): readonly EndedTransaction[] {
    const lastBelow = this.#endedTransactions.findLastIndex(({ markerOffset }) => markerOffset < offset);
    return this.#endedTransactions.slice(lastBelow + 1);
  }
}
