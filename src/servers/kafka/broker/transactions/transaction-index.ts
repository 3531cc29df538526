import type { AbortedTransaction } from '../../protocol/fetch.ts';
import { isControl, type RecordBatch } from '../../protocol/record-batch.ts';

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
  readonly #firstOffsetByOpenProducer = new Map<number, number>();
  /** Ended transactions whose markers may not be replicated yet. Like `#aborted`, sorted by marker offset. */
  #endedTransactions: EndedTransaction[] = [];
  #abortedTransactions: AbortedEntry[] = [];

  isOpen(producerId: number): boolean {
    return this.#firstOffsetByOpenProducer.has(producerId);
  }

  add(batch: RecordBatch): void {
    if (!batch.isTransactional) return;
    this.isUsed = true;
    const { producerId, baseOffset, marker } = batch;
    const firstOffset = this.#firstOffsetByOpenProducer.get(producerId);
    if (!isControl(batch)) {
      if (firstOffset === undefined) this.#firstOffsetByOpenProducer.set(producerId, baseOffset);
      return;
    }
    if (firstOffset === undefined) return;
    this.#firstOffsetByOpenProducer.delete(producerId);
    const ended = { producerId, firstOffset, markerOffset: baseOffset };
    this.#endedTransactions.push(ended);
    if (marker?.outcome === 'abort')
      this.#abortedTransactions.push({ ...ended, stableAfter: this.#firstOpenOffset ?? baseOffset + 1 });
  }

  /** A transaction is unstable until its marker is below the high watermark (rule L5). */
  firstUnstableOffset(highWatermark: number): number | null {
    if (!this.isUsed) return null;
    this.#endedTransactions = this.#endedTransactions.filter(({ markerOffset }) => markerOffset >= highWatermark);
    let lowest = this.#firstOpenOffset;
    for (const { firstOffset } of this.#endedTransactions)
      if (lowest === null || firstOffset < lowest) lowest = firstOffset;
    return lowest;
  }

  /** Returns the aborted transactions that overlap the offset range [from, to). */
  abortedIn(from: number, to: number): AbortedTransaction[] {
    const overlapping: AbortedTransaction[] = [];
    for (let index = this.#countBelow(from); index < this.#abortedTransactions.length; index++) {
      const { producerId, firstOffset, stableAfter } = this.#abortedTransactions[index] as AbortedEntry;
      if (firstOffset < to) overlapping.push({ producerId, firstOffset });
      if (stableAfter >= to) break;
    }
    return overlapping;
  }

  /** Drops the aborted transactions with these markers, after compaction removed all their batches. */
  forget(markerOffsets: ReadonlySet<number>): void {
    this.#abortedTransactions = this.#abortedTransactions.filter(
      ({ markerOffset }) => !markerOffsets.has(markerOffset),
    );
  }

  forgetBelow(start: number): void {
    this.#abortedTransactions.splice(0, this.#countBelow(start));
  }

  /** Reopens any transaction whose marker was truncated. `log` holds the remaining batches. */
  truncate(end: number, log: readonly RecordBatch[]): void {
    const aborted = this.#abortedTransactions.slice(0, this.#countBelow(end));
    this.#firstOffsetByOpenProducer.clear();
    this.#endedTransactions = [];
    for (const batch of log) this.add(batch);
    this.#abortedTransactions = aborted;
  }

  fingerprint(): unknown {
    return [
      [...this.#firstOffsetByOpenProducer.values()],
      this.#abortedTransactions.map(({ firstOffset, markerOffset }) => [firstOffset, markerOffset]),
    ];
  }

  get #firstOpenOffset(): number | null {
    return this.#firstOffsetByOpenProducer.values().next().value ?? null;
  }

  /** How many abort markers lie below `offset`. */
  #countBelow(offset: number): number {
    let low = 0;
    let high = this.#abortedTransactions.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#abortedTransactions[middle] as AbortedEntry).markerOffset < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
