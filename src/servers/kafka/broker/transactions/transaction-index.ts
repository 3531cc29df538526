import type { AbortedTransaction } from '../../protocol/fetch.js';
import { isControl, type RecordBatch } from '../../protocol/record-batch.js';

interface EndedTransaction extends AbortedTransaction {
  readonly markerOffset: number;
}

interface AbortedEntry extends EndedTransaction {
  /** No transaction that ends later starts below this offset. */
  readonly stableAfter: number;
}

/** A partition's transaction state (`ProducerStateManager`, `TransactionIndex`). */
export class TransactionIndex {
  /** Whether the partition has ever had a transaction. */
  isUsed = false;
  /** The first offset of each open transaction by producer id, oldest first. */
  readonly #open = new Map<number, number>();
  /** Ended transactions whose markers may not be replicated yet. Like `#aborted`, sorted by marker offset. */
  #ended: EndedTransaction[] = [];
  #aborted: AbortedEntry[] = [];

  isOpen(producerId: number): boolean {
    return this.#open.has(producerId);
  }

  add(batch: RecordBatch): void {
    if (!batch.isTransactional) return;
    this.isUsed = true;
    const { producerId, baseOffset, marker } = batch;
    const firstOffset = this.#open.get(producerId);
    if (!isControl(batch)) {
      if (firstOffset === undefined) this.#open.set(producerId, baseOffset);
      return;
    }
    if (firstOffset === undefined) return;
    this.#open.delete(producerId);
    const ended = { producerId, firstOffset, markerOffset: baseOffset };
    this.#ended.push(ended);
    if (marker?.outcome === 'abort') this.#aborted.push({ ...ended, stableAfter: this.#firstOpen ?? baseOffset + 1 });
  }

  /** A transaction is unstable until its marker is below the high watermark (rule L5). */
  firstUnstable(highWatermark: number): number | null {
    if (!this.isUsed) return null;
    this.#ended = this.#ended.filter(({ markerOffset }) => markerOffset >= highWatermark);
    let lowest = this.#firstOpen;
    for (const { firstOffset } of this.#ended) if (lowest === null || firstOffset < lowest) lowest = firstOffset;
    return lowest;
  }

  /** Returns the aborted transactions that overlap the offset range [from, to). */
  abortedIn(from: number, to: number): AbortedTransaction[] {
    const found: AbortedTransaction[] = [];
    for (let index = this.#countBelow(from); index < this.#aborted.length; index++) {
      const { producerId, firstOffset, stableAfter } = this.#aborted[index] as AbortedEntry;
      if (firstOffset < to) found.push({ producerId, firstOffset });
      if (stableAfter >= to) break;
    }
    return found;
  }

  /** Drops the aborted transactions with these markers, after compaction removed all their batches. */
  forget(markerOffsets: ReadonlySet<number>): void {
    this.#aborted = this.#aborted.filter(({ markerOffset }) => !markerOffsets.has(markerOffset));
  }

  forgetBelow(start: number): void {
    this.#aborted.splice(0, this.#countBelow(start));
  }

  /** Reopens any transaction whose marker was truncated. `log` holds the remaining batches. */
  truncate(end: number, log: readonly RecordBatch[]): void {
    const aborted = this.#aborted.slice(0, this.#countBelow(end));
    this.#open.clear();
    this.#ended = [];
    for (const batch of log) this.add(batch);
    this.#aborted = aborted;
  }

  fingerprint(): unknown {
    return [
      [...this.#open.values()],
      this.#aborted.map(({ firstOffset, markerOffset }) => [firstOffset, markerOffset]),
    ];
  }

  get #firstOpen(): number | null {
    return this.#open.values().next().value ?? null;
  }

  /** How many abort markers lie below `offset`. */
  #countBelow(offset: number): number {
    let low = 0;
    let high = this.#aborted.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#aborted[middle] as AbortedEntry).markerOffset < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
