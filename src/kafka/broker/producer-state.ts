import type { Instant } from '../../base/time.js';
import { KafkaRefusal } from '../errors.js';
import { lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.js';

/** What the partition remembers of a batch, even after the batch is deleted. */
export interface BatchPlace {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly timestamp: Instant;
}

interface KnownProducer {
  readonly clientId: string;
  readonly epoch: number;
  readonly batches: readonly (BatchPlace & { readonly baseSequence: number; readonly nextSequence: number })[];
}

/** The broker recognises a retry among this many of a producer's latest batches (`ProducerStateEntry`). */
const batchesKept = 5;

/** A partition's state for deduplicating and ordering the batches of idempotent producers (rules P5, P6). */
export class ProducerState {
  readonly #producers = new Map<number, KnownProducer>();
  #nameLengths = 0;

  get count(): number {
    return this.#producers.size;
  }

  /** The length of all the client ids that it has kept. */
  get nameLengths(): number {
    return this.#nameLengths;
  }

  /**
   * Returns the original's place for a retry, or null for a new batch in sequence. The first batch of an unknown
   * producer may have any sequence number (`ProducerAppendInfo.checkSequence`).
   * @throws KafkaRefusal OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH
   */
  checkSequence(batch: RecordBatch): BatchPlace | null {
    const { producerId, producerEpoch: epoch, baseSequence } = batch;
    const producer = this.#producers.get(producerId);
    if (!producer) return null;
    if (epoch < producer.epoch)
      throw new KafkaRefusal('INVALID_PRODUCER_EPOCH', `epoch ${epoch} is older than ${producer.epoch}`);
    const earlier = epoch === producer.epoch ? producer.batches : [];
    const original = originalOf(batch, producer);
    if (original) return original;
    const expected = earlier.at(-1)?.nextSequence ?? 0;
    if (baseSequence === expected) return null;
    throw new KafkaRefusal(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      `sequence number ${baseSequence} came where ${expected} was the next`,
    );
  }

  isRetry(batch: RecordBatch): boolean {
    return originalOf(batch, this.#producers.get(batch.producerId)) !== undefined;
  }

  /** Ignores the batch of a producer that is not idempotent. */
  addBatch(batch: RecordBatch, clientId: string): void {
    const { producerId, producerEpoch: epoch, baseSequence, baseOffset } = batch;
    if (producerId < 0) return;
    const producer = this.#producers.get(producerId);
    const earlier = producer?.epoch === epoch ? producer.batches : [];
    const place = { baseOffset, lastOffset: lastOffsetOf(batch), timestamp: maxTimestampOf(batch) };
    const batches = [...earlier, { ...place, baseSequence, nextSequence: nextSequenceOf(batch) }];
    this.#nameLengths += clientId.length - (producer?.clientId.length ?? 0);
    this.#producers.set(producerId, { clientId, epoch, batches: batches.slice(-batchesKept) });
  }

  /** Forgets the batches that reach `offset`, which a failover lost. */
  truncate(offset: number): void {
    for (const [producerId, producer] of this.#producers) {
      const batches = producer.batches.filter(({ lastOffset }) => lastOffset < offset);
      if (batches.length === 0) this.#producers.delete(producerId);
      else this.#producers.set(producerId, { ...producer, batches });
    }
  }

  /** The state of the client's producers, as plain data without their ids. */
  fingerprint(clientId: string): unknown {
    return [...this.#producers.values()]
      .filter((producer) => producer.clientId === clientId)
      .map(({ epoch, batches }) => [epoch, batches.map(({ baseSequence, baseOffset }) => [baseSequence, baseOffset])]);
  }
}

function originalOf(batch: RecordBatch, producer: KnownProducer | undefined): BatchPlace | undefined {
  if (producer?.epoch !== batch.producerEpoch) return undefined;
  const next = nextSequenceOf(batch);
  return producer.batches.find((each) => each.baseSequence === batch.baseSequence && each.nextSequence === next);
}

/** Sequence numbers start again at 0 after the largest int32. */
function nextSequenceOf({ baseSequence, lastOffsetDelta }: RecordBatch): number {
  return (baseSequence + lastOffsetDelta + 1) % 2 ** 31;
}
