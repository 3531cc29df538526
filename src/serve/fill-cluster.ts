// Loads a scenario's topics, records and offsets into a real cluster. They go through our port, so that it can remove
// them at shutdown.

import { UsageError } from '../common/model/errors.ts';
import type { LogRecord } from '../common/model/record.ts';
import type { RecordBatch } from '../servers/kafka/protocol/record-batch.ts';
import { createBatch } from '../servers/kafka/protocol/record-text.ts';
import { type InternalClient, KafkaWriteFailed } from '../servers/wire/kafka/internal-client.ts';
import type { KafkaContents } from '../simulator/engine/kafka-contents.ts';
import type { ServeWording } from './messages/serve.en.ts';

/** A character may take up to three bytes in UTF-8, and Kafka accepts batches of up to 1 MB. */
const maxBatchCharacters = 256 * 1024;

/** @throws UsageError */
export async function fillCluster(
  { topics, records, offsets }: KafkaContents,
  client: InternalClient,
  words: ServeWording,
  onProgress: (sentRecords: number) => void,
): Promise<void> {
  let sentCount = 0;
  try {
    for (const topic of topics) await client.createTopic(topic);
    for (const { topic, partition, batch } of groupIntoBatches(records)) {
      await client.produce(topic, partition, batch);
      sentCount += batch.records.length;
      onProgress(sentCount);
    }
    for (const { group, topic, partition, offset } of offsets)
      await client.commitOffset(group, topic, partition, offset);
  } catch (error) {
    throw error instanceof KafkaWriteFailed ? new UsageError(words.notLoaded(error.topic, error.message)) : error;
  }
}

interface PendingBatch {
  readonly first: LogRecord;
  readonly records: LogRecord[];
  characters: number;
}

/** Groups records into large batches, each for one partition. */
function groupIntoBatches(records: readonly LogRecord[]): { topic: string; partition: number; batch: RecordBatch }[] {
  const batches: PendingBatch[] = [];
  const openBatchByPartition = new Map<string, PendingBatch>();
  for (const record of records) {
    const partitionKey = `${record.topic} ${record.partition}`;
    const characters = JSON.stringify(record).length;
    let batch = openBatchByPartition.get(partitionKey);
    if (!batch || batch.characters + characters > maxBatchCharacters) {
      batch = { first: record, records: [], characters: 0 };
      openBatchByPartition.set(partitionKey, batch);
      batches.push(batch);
    }
    batch.records.push(record);
    batch.characters += characters;
  }
  return batches.map(({ first, records }) => {
    const batchRecords = records.flatMap((record, offsetDelta) =>
      createBatch(record, record.timestamp).records.map((batchRecord) => ({ ...batchRecord, offsetDelta })),
    );
    const batch = {
      ...createBatch(first, first.timestamp),
      lastOffsetDelta: records.length - 1,
      records: batchRecords,
    };
    return { topic: first.topic, partition: first.partition, batch };
  });
}
