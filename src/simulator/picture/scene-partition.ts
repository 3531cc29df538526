import { OffsetLog } from '../../common/model/offset-log.ts';
import type { PictureChange, PictureMarker, PictureRecord, PictureReplicas } from './picture.ts';

export interface OffsetPointer {
  readonly offset: number;
  /** The previous offset; null if there was none. */
  readonly before: number | null;
  /** The number of the moment that last moved the pointer. */
  readonly at: number;
}

export type SceneRecord = PictureRecord & { readonly at: number };

/** One partition of a scene. Every `at` is the moment of the last change. */
export class ScenePartition extends OffsetLog<SceneRecord> {
  readonly topic: string;
  readonly partition: number;
  /** Committed offsets, keyed by group. */
  readonly committed = new Map<string, OffsetPointer>();
  /** Offsets in open transactions, keyed by group. */
  readonly pending = new Map<string, OffsetPointer & { readonly transaction: string }>();
  /** Read positions, keyed by consumer. */
  readonly positions = new Map<string, OffsetPointer>();
  /** Transaction markers, keyed by offset, oldest first. */
  readonly markers = new Map<number, PictureMarker & { readonly at: number }>();
  /** Entries removed by compaction, keyed by offset. `record` is undefined for a transaction marker. */
  readonly compacted = new Map<number, { readonly record: SceneRecord | undefined; readonly at: number }>();
  /** Records lost in a leader change, keyed by offset. Each is kept until its offset is reused. */
  readonly lost = new Map<number, SceneRecord>();
  /** Records below the log start, keyed by offset. */
  readonly deleted = new Map<number, { readonly record: SceneRecord; readonly at: number }>();
  /** The records of each replica that has stopped copying from the leader, keyed by broker. */
  readonly #staleCopies = new Map<number, readonly SceneRecord[]>();
  lastStable: OffsetPointer | undefined;
  replicas: (PictureReplicas & { readonly at: number }) | undefined;

  constructor(topic: string, partition: number) {
    super(({ offset }) => offset);
    this.topic = topic;
    this.partition = partition;
  }

  get records(): readonly SceneRecord[] {
    return this.entries;
  }

  /**
   * Returns a record's transaction state, as determined by its producer's next marker. Undefined for a
   * non-transactional record.
   */
  transactionState({ offset, transaction }: PictureRecord): 'open' | PictureMarker['outcome'] | undefined {
    if (transaction === undefined) return undefined;
    for (const marker of this.markers.values())
      if (marker.offset > offset && marker.transaction === transaction) return marker.outcome;
    return 'open';
  }

  /** The records on one broker's disk. A broker that is down keeps those that an election has removed from the log. */
  recordsOn({ broker, logEnd }: PictureReplicas['replicas'][number]): SceneRecord[] {
    return (this.#staleCopies.get(broker) ?? this.records).filter(({ offset }) => offset < logEnd);
  }

  apply(change: Extract<PictureChange, { partition: number }>, at: number): void {
    switch (change.kind) {
      case 'record':
        // An old trace may show a truncation only as an offset that is used again.
        if (change.offset < this.end) this.truncate(change.offset);
        this.append({ ...change, at });
        this.lost.delete(change.offset);
        break;
      case 'transaction-marker':
        this.markers.set(change.offset, { ...change, at });
        this.extendTo(change.offset + 1);
        this.lost.delete(change.offset);
        break;
      case 'log-start':
        for (const record of this.records)
          if (record.offset < change.offset) this.deleted.set(record.offset, { record, at });
        this.deleteBefore(change.offset);
        this.#dropMarkersAndCompacted((offset) => offset < change.offset);
        break;
      case 'log-end':
        for (const record of this.truncate(change.offset)) this.lost.set(record.offset, { ...record, at });
        this.#dropMarkersAndCompacted((offset) => offset >= change.offset);
        break;
      case 'compacted':
        for (const offset of change.offsets) {
          this.compacted.set(offset, { record: this.at(offset), at });
          this.markers.delete(offset);
        }
        this.removeWhere(({ offset }) => this.compacted.has(offset));
        break;
      case 'replicas':
        this.replicas = { ...change, at };
        this.#keepStaleCopies(change, at);
        break;
      case 'last-stable':
        this.lastStable = updatedPointer(this.lastStable, change.offset, at);
        break;
      case 'pending':
        this.pending.set(change.group, { ...change, before: null, at });
        break;
      case 'committed':
        movePointer(this.committed, change.group, change.offset, at);
        break;
      case 'position':
        movePointer(this.positions, change.consumer, change.offset, at);
        break;
      default:
        change satisfies never;
    }
  }

  #keepStaleCopies({ leader, replicas }: PictureReplicas, at: number): void {
    const justLost = [...this.lost.values()].filter((record) => record.at === at);
    for (const { broker, state } of replicas) {
      if (state === 'running' || broker === leader) this.#staleCopies.delete(broker);
      else if (!this.#staleCopies.has(broker)) this.#staleCopies.set(broker, [...this.records, ...justLost]);
    }
  }

  #dropMarkersAndCompacted(isGone: (offset: number) => boolean): void {
    for (const byOffset of [this.markers, this.compacted])
      for (const offset of byOffset.keys()) if (isGone(offset)) byOffset.delete(offset);
  }
}

function updatedPointer(
  pointer: OffsetPointer | undefined,
  offset: number | null,
  at: number,
): OffsetPointer | undefined {
  if (offset === null) return undefined;
  return offset === pointer?.offset ? pointer : { offset, before: pointer?.offset ?? null, at };
}

function movePointer(pointers: Map<string, OffsetPointer>, owner: string, offset: number | null, at: number): void {
  const pointer = updatedPointer(pointers.get(owner), offset, at);
  if (pointer) pointers.set(owner, pointer);
  else pointers.delete(owner);
}
