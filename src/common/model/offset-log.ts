import { Bug } from '../base/assert.ts';

/**
 * The log of one partition, for the broker, the trace and the page. Offsets grow but may have gaps: between entries,
 * after the log start and before the log end. An entry is one record, or a batch that spans several offsets.
 */
export class OffsetLog<Entry> {
  #entries: Entry[] = [];
  readonly #firstOffsetOf: (entry: Entry) => number;
  readonly #lastOffsetOf: (entry: Entry) => number;
  #start = 0;
  #end = 0;
  #followerEnd: number | null = null;

  constructor(firstOffsetOf: (entry: Entry) => number, lastOffsetOf = firstOffsetOf) {
    this.#firstOffsetOf = firstOffsetOf;
    this.#lastOffsetOf = lastOffsetOf;
  }

  /** The lowest offset that a consumer may ask for (rule L3). It may lie in a gap or inside a batch. */
  get start(): number {
    return this.#start;
  }

  /** The lowest offset that a new entry may have (rule L4). */
  get end(): number {
    return this.#end;
  }

  /** The follower's log end while replication is paused; otherwise null. */
  get followerEnd(): number | null {
    return this.#followerEnd;
  }

  /** The end of the log as consumers see it. Kafka's tools call it LOG-END-OFFSET. */
  get highWatermark(): number {
    return this.#followerEnd ?? this.#end;
  }

  /** The entries, oldest first. */
  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** The entry that spans `offset`; undefined in a gap and outside the log. */
  at(offset: number): Entry | undefined {
    const entry = this.firstFrom(offset);
    return entry !== undefined && offset >= this.#start && this.#firstOffsetOf(entry) <= offset ? entry : undefined;
  }

  /** The entry that spans `offset`, or else the next one. It may lie above the high watermark. */
  firstFrom(offset: number): Entry | undefined {
    return this.#entries[this.countBelow(offset, this.#lastOffsetOf)];
  }

  /** Returns the entries that overlap the offset range [from, to). */
  between(from: number, to = this.#end): Entry[] {
    if (from >= to) return [];
    return this.#entries.slice(this.countBelow(from, this.#lastOffsetOf), this.countBelow(to, this.#firstOffsetOf));
  }

  /** Appends an entry. An offset above the log end leaves a gap before it. */
  append(entry: Entry): void {
    const offset = this.#firstOffsetOf(entry);
    if (offset < this.#end) throw new Bug(`offset ${offset} is below the log end ${this.#end}`);
    this.#entries.push(entry);
    this.#end = this.#lastOffsetOf(entry) + 1;
  }

  /** Advances the log end offset to `end`, leaving a gap. Never moves it backward. */
  extendTo(end: number): void {
    this.#end = Math.max(this.#end, end);
  }

  /**
   * Advances the log start and returns the deleted entries. It never moves backward, and a batch that spans the new
   * start is kept.
   */
  deleteBefore(start: number): Entry[] {
    this.#start = Math.max(this.#start, start);
    this.extendTo(start);
    return this.#entries.splice(0, this.countBelow(start, this.#lastOffsetOf));
  }

  /** Sets the log end and returns the lost entries. A batch that spans `end` is lost whole. */
  truncate(end: number): Entry[] {
    this.#start = Math.min(this.#start, end);
    this.#end = end;
    if (this.#followerEnd !== null) this.#followerEnd = Math.min(this.#followerEnd, end);
    return this.#entries.splice(this.countBelow(end, this.#lastOffsetOf));
  }

  /** Replaces the entries without moving the log start or log end, as compaction does. */
  replace(entries: Entry[]): void {
    this.#entries = entries;
  }

  /** Removes and returns the matching entries. This leaves offset gaps, as compaction does. */
  removeWhere(isRemoved: (entry: Entry) => boolean): Entry[] {
    const removed = this.#entries.filter(isRemoved);
    this.replace(this.#entries.filter((entry) => !isRemoved(entry)));
    return removed;
  }

  /** Holds the high watermark at `offset`. With null it follows the log end. */
  pinHighWatermark(offset: number | null): void {
    this.#followerEnd = offset;
  }

  /** The follower stops fetching, so the high watermark stays where it is (rule P3). */
  pauseReplication(): void {
    this.#followerEnd ??= this.#end;
  }

  /** Resumes replication. The follower catches up immediately. */
  resumeReplication(): void {
    this.#followerEnd = null;
  }

  /** Counts the entries whose `measure` is below `limit`. The measure must be nondecreasing along the log. */
  countBelow(limit: number, measure: (entry: Entry) => number): number {
    let low = 0;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (measure(this.#entries[middle] as Entry) < limit) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
