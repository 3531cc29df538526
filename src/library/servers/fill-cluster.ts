// Loads a scenario's topics, records and offsets into a real cluster. They go through our port, so that it can remove
// them at shutdown.

import { UsageError } from '../../app/errors.js';
import type { LogRecord } from '../../common/model/record.js';
import type { ServeWording } from '../../output/wording/en/serve.js';
import type { RecordBatch } from '../../servers/kafka/protocol/record-batch.js';
import { createBatch } from '../../servers/kafka/protocol/record-text.js';
import { type InternalClient, KafkaWriteFailed } from '../../servers/wire/kafka/internal-client.js';
import type { KafkaContents } from '../../simulator/engine/kafka-contents.js';

/** A character may take up to three bytes in UTF-8, and Kafka accepts batches of up to 1 MB. */
const batchCharacters = 256 * 1024;

/** @throws UsageError */
export async function fillCluster(
  { topics, records, offsets }: KafkaContents,
  client: InternalClient,
  words: ServeWording,
  onProgress: (sentRecords: number) => void,
): Promise<void> {
  let sent = 0;
  try {
    for (const topic of topics) await client.createTopic(topic);
    for (const { topic, partition, batch } of groupIntoBatches(records)) {
      await client.produce(topic, partition, batch);
      sent += batch.records.length;
      onProgress(sent);
    }
    for (const { group, topic, partition, offset } of offsets)
      await client.commitOffset(group, topic, partition, offset);
  } catch (error) {
    throw error instanceof KafkaWriteFailed ? new UsageError(words.notLoaded(error.topic, error.message)) : error;
  }
}

/** Groups records into large batches, each for one partition. */
function groupIntoBatches(records: readonly LogRecord[]): { topic: string; partition: number; batch: RecordBatch }[] {
  const batches: { first: LogRecord; all: LogRecord[]; characters: number }[] = [];
  const open = new Map<string, (typeof batches)[number]>();
  for (const record of records) {
    const log = `${record.topic} ${record.partition}`;
    const characters = JSON.stringify(record).length;
    let batch = open.get(log);
    if (!batch || batch.characters + characters > batchCharacters) {
      batch = { first: record, all: [], characters: 0 };
      open.set(log, batch);
      batches.push(batch);
    }
    batch.all.push(record);
    batch.characters += characters;
  }
  return batches.map(({ first, all }) => {
    const numbered = all.flatMap((record, offsetDelta) =>
      createBatch(record, record.timestamp).records.map((batchRecord) => ({ ...batchRecord, offsetDelta })),
    );
    const batch = { ...createBatch(first, first.timestamp), lastOffsetDelta: all.length - 1, records: numbered };
    return { topic: first.topic, partition: first.partition, batch };
  });
}
