import type { Instant } from '../../../common/base/time.ts';
import { KafkaRejection } from '../errors.ts';
import { isControl, lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.ts';

/** The batch metadata that a partition keeps even after the batch is deleted. */
export interface BatchMetadata {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly timestamp: Instant;
}

interface KnownProducer {
  readonly clientId: string;
  readonly epoch: number;
  /** The last offset of the producer's latest batch or marker. */
  readonly lastOffset: number;
  readonly batches: readonly (BatchMetadata & { readonly baseSequence: number; readonly nextSequence: number })[];
}

/** The broker recognizes a retry among this many of a producer's latest batches (`ProducerStateEntry`). */
const maxRememberedBatches = 5;

/** A partition's state for deduplicating and ordering the batches of idempotent producers (rules P5, P6). */
export class ProducerState {
  readonly #producers = new Map<number, KnownProducer>();
  #totalClientIdLength = 0;

  get count(): number {
    return this.#producers.size;
  }

  /** The total length of the stored client ids. */
  get totalClientIdLength(): number {
    return this.#totalClientIdLength;
  }

  /**
   * Returns the original batch's metadata for a retry, or null for a new batch in sequence. The first batch from an
   * unknown producer may have any sequence number (`ProducerAppendInfo.checkSequence`).
   * @throws KafkaRejection OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH
   */
  checkSequence(batch: RecordBatch): BatchMetadata | null {
    const { producerId, producerEpoch: epoch, baseSequence } = batch;
    const producer = this.#producers.get(producerId);
    if (!producer) return null;
    if (epoch < producer.epoch)
      throw new KafkaRejection('INVALID_PRODUCER_EPOCH', `epoch ${epoch} is older than ${producer.epoch}`);
    const earlierBatches = epoch === producer.epoch ? producer.batches : [];
    const original = findOriginalBatch(batch, producer);
    if (original) return original;
    const expected = earlierBatches.at(-1)?.nextSequence ?? 0;
    if (baseSequence === expected) return null;
    throw new KafkaRejection(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      `sequence number ${baseSequence} came where ${expected} was the next`,
    );
  }

  /** Returns the producer's epoch, or undefined for an unknown producer. */
  epochOf(producerId: number): number | undefined {
    return this.#producers.get(producerId)?.epoch;
  }

  /** Whether the partition has a batch of the producer's current epoch. */
  hasBatches(producerId: number): boolean {
    return (this.#producers.get(producerId)?.batches.length ?? 0) > 0;
  }

  /** Whether the batch holds the producer's last sequence number or, if it has none, its epoch. */
  isLatestOfProducer(batch: RecordBatch): boolean {
    const producer = this.#producers.get(batch.producerId);
    const last = producer?.batches.at(-1);
    if (last) return last.lastOffset === lastOffsetOf(batch);
    return isControl(batch) && batch.producerEpoch === producer?.epoch;
  }

  isRetry(batch: RecordBatch): boolean {
    return findOriginalBatch(batch, this.#producers.get(batch.producerId)) !== undefined;
  }

  /** Records an appended batch. Batches from non-idempotent producers are ignored. */
  addBatch(batch: RecordBatch, clientId: string): void {
    const { producerId, producerEpoch: epoch, baseSequence, baseOffset } = batch;
    if (producerId < 0) return;
    const producer = this.#producers.get(producerId);
    const earlierBatches = producer?.epoch === epoch ? producer.batches : [];
    const metadata = { baseOffset, lastOffset: lastOffsetOf(batch), timestamp: maxTimestampOf(batch) };
    const batches = isControl(batch)
      ? earlierBatches
      : [...earlierBatches, { ...metadata, baseSequence, nextSequence: nextSequenceOf(batch) }];
    this.#totalClientIdLength += clientId.length - (producer?.clientId.length ?? 0);
    this.#producers.set(producerId, {
      clientId,
      epoch,
      lastOffset: metadata.lastOffset,
      batches: batches.slice(-maxRememberedBatches),
    });
  }

  /**
   * Drops the batches at or after `offset`, which a failover lost. If a producer has none left, its state is rebuilt
   * from `log`.
   */
  truncate(offset: number, log: readonly RecordBatch[]): void {
    const clientIdsToRebuild = new Map<number, string>();
    for (const [producerId, producer] of this.#producers) {
      if (producer.lastOffset < offset) continue;
      const batches = producer.batches.filter(({ lastOffset }) => lastOffset < offset);
      const last = batches.at(-1);
      if (last) this.#producers.set(producerId, { ...producer, lastOffset: last.lastOffset, batches });
      else clientIdsToRebuild.set(producerId, producer.clientId);
    }
    for (const producerId of clientIdsToRebuild.keys()) this.#producers.delete(producerId);
    for (const batch of log) {
      const clientId = clientIdsToRebuild.get(batch.producerId);
      if (clientId !== undefined) this.addBatch(batch, clientId);
    }
  }

  /** The state of the client's producers, as plain data without their ids. */
  fingerprint(clientId: string): unknown {
    return [...this.#producers.values()]
      .filter((producer) => producer.clientId === clientId)
      .map(({ epoch, batches }) => [epoch, batches.map(({ baseSequence, baseOffset }) => [baseSequence, baseOffset])]);
  }
}

function findOriginalBatch(batch: RecordBatch, producer: KnownProducer | undefined): BatchMetadata | undefined {
  if (producer?.epoch !== batch.producerEpoch) return undefined;
  const nextSequence = nextSequenceOf(batch);
  return producer.batches.find(
    (candidate) => candidate.baseSequence === batch.baseSequence && candidate.nextSequence === nextSequence,
  );
}

/** Sequence numbers wrap around to 0 after the largest int32. */
function nextSequenceOf({ baseSequence, lastOffsetDelta }: RecordBatch): number {
  return (baseSequence + lastOffsetDelta + 1) % 2 ** 31;
}
