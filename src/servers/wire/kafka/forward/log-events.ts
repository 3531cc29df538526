import type { TransactionName } from '../../../kafka/broker/broker-event.js';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.js';
import type { ReplyBody } from '../codec/messages.js';
import type { EmitChange } from './access-decision.js';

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
  /** Recent batch keys in two generations, so that the older one can be dropped as a whole. */
  #batches = [new Set<string>(), new Set<string>()] as const;
  readonly #logStarts = new Map<string, number>();

  constructor(readonly emit: EmitChange) {}

  /** Handles a Produce reply. A broker sends the same reply for a duplicate batch as for the original. */
  onProduce(
    clientId: string,
    topic: Topic,
    { index, baseOffset, logAppendTimeMs }: PartitionResponse,
    sent: RecordBatch,
    transactionOf: () => TransactionName | undefined,
  ): void {
    const place = { clientId, topic: topic.name, partition: index };
    if (sent.producerId >= 0 && this.#isDuplicate(`${topic.topicId} ${index} ${sent.producerId} ${baseOffset}`)) {
      this.emit({ kind: 'batch-repeated', ...place, baseOffset });
      return;
    }
    const stamped: Partial<RecordBatch> =
      logAppendTimeMs < 0
        ? {}
        : {
            timestampType: 'LogAppendTime',
            records: sent.records.map((record) => ({ ...record, timestamp: logAppendTimeMs })),
          };
    this.emit({ kind: 'batch-appended', ...place, batch: { ...sent, baseOffset, ...stamped }, ...transactionOf() });
  }

  #isDuplicate(key: string): boolean {
    const [newer, older] = this.#batches;
    if (newer.has(key) || older.has(key)) return true;
    if (newer.add(key).size >= rememberedBatches / 2) this.#batches = [new Set(), newer];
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
