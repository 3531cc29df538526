import { KafkaRefusal } from '../errors.js';

/** The fields that an idempotent producer adds to each batch. */
export interface BatchIdentity {
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
}

interface StoredBatch {
  readonly sequence: number;
  readonly offset: number;
}

/** The broker recognises a retry among this many of a producer's latest batches (`ProducerStateEntry`). */
const batchesKept = 5;

/** A partition's state for deduplicating and ordering the batches of idempotent producers (rules P5, P6). */
export class ProducerState {
  readonly #producers = new Map<number, { epoch: number; batches: StoredBatch[] }>();

  /**
   * Returns the original offset for a retry, or null for a new batch in sequence. The first batch of an unknown
   * producer may have any sequence number (`ProducerAppendInfo.checkSequence`).
   * @throws KafkaRefusal OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH
   */
  checkSequence({ producerId, epoch, sequence }: BatchIdentity): number | null {
    const producer = this.#producers.get(producerId);
    if (!producer) return null;
    if (epoch < producer.epoch)
      throw new KafkaRefusal('INVALID_PRODUCER_EPOCH', `epoch ${epoch} is older than ${producer.epoch}`);
    const isSameEpoch = epoch === producer.epoch;
    const stored = isSameEpoch ? producer.batches.find((batch) => batch.sequence === sequence) : undefined;
    if (stored) return stored.offset;
    const expected = isSameEpoch ? (producer.batches.at(-1)?.sequence ?? sequence - 1) + 1 : 0;
    if (sequence === expected) return null;
    throw new KafkaRefusal(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      `sequence number ${sequence} came where ${expected} was the next`,
    );
  }

  addBatch({ producerId, epoch, sequence }: BatchIdentity, offset: number): void {
    const producer = this.#producers.get(producerId);
    const earlier = producer?.epoch === epoch ? producer.batches : [];
    this.#producers.set(producerId, { epoch, batches: [...earlier, { sequence, offset }].slice(-batchesKept) });
  }

  /** Forgets the batches at or above `offset`, which a failover lost. */
  truncate(offset: number): void {
    for (const [producerId, { epoch, batches }] of this.#producers) {
      const kept = batches.filter((batch) => batch.offset < offset);
      if (kept.length === 0) this.#producers.delete(producerId);
      else this.#producers.set(producerId, { epoch, batches: kept });
    }
  }
}
