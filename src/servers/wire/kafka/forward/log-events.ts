import type { TransactionName } from '../../../kafka/broker/broker-event.ts';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.ts';
import type { ReplyBody } from '../codec/messages.ts';
import type { EmitChange } from './access-decision.ts';

interface Topic {
  readonly name: string;
  readonly topicId: string;
}

type PartitionResponse = ReplyBody<'Produce'>['responses'][number]['partitionResponses'][number];

/**
 * The total number of batches remembered for duplicate detection. A broker remembers five per producer and partition.
 */
const rememberedBatches = 50_000;

/** Infers partition events from the cluster's replies. */
export class LogEvents {
  readonly emit: EmitChange;
  /** Recent batch keys in two generations, so that the older one can be dropped as a whole. */
  #newerBatches = new Set<string>();
  #olderBatches = new Set<string>();
  readonly #logStarts = new Map<string, number>();

  constructor(emit: EmitChange) {
    this.emit = emit;
  }

  /** Handles a Produce reply. A broker sends the same reply for a duplicate batch as for the original. */
  onProduce(
    clientId: string,
    topic: Topic,
    { index, baseOffset, logAppendTimeMs }: PartitionResponse,
    sentBatch: RecordBatch,
    recordInTransaction: () => TransactionName | undefined,
  ): void {
    const source = { clientId, topic: topic.name, partition: index };
    const isIdempotent = sentBatch.producerId >= 0;
    if (isIdempotent && this.#isDuplicate(`${topic.topicId} ${index} ${sentBatch.producerId} ${baseOffset}`)) {
      this.emit({ kind: 'batch-repeated', ...source, baseOffset });
      return;
    }
    const appendTimeFields: Partial<RecordBatch> =
      logAppendTimeMs < 0
        ? {}
        : {
            timestampType: 'LogAppendTime',
            records: sentBatch.records.map((record) => ({ ...record, timestamp: logAppendTimeMs })),
          };
    this.emit({
      kind: 'batch-appended',
      ...source,
      batch: { ...sentBatch, baseOffset, ...appendTimeFields },
      ...recordInTransaction(),
    });
  }

  #isDuplicate(key: string): boolean {
    if (this.#newerBatches.has(key) || this.#olderBatches.has(key)) return true;
    this.#newerBatches.add(key);
    if (this.#newerBatches.size >= rememberedBatches / 2) {
      this.#olderBatches = this.#newerBatches;
      this.#newerBatches = new Set();
    }
    return false;
  }

  /** Handles a DeleteRecords reply. Retention also moves the log start offset, but no reply shows when or why. */
  onRecordsDeleted({ name, topicId }: Topic, partition: number, to: number): void {
    const key = `${topicId} ${partition}`;
    const from = this.#logStarts.get(key) ?? 0;
    if (to <= from) return;
    this.#logStarts.set(key, to);
    this.emit({ kind: 'log-start-moved', topic: name, partition, from, to, cause: 'delete-records' });
  }
}
