// https://github.com/fkie-cad/Logprep/issues/653
// When the output has saved a record, it commits that record's offset for the partition that the input read last.
// That may be another partition, whose unsaved records are then skipped after a restart.
import { decode, FIXED, keepConsumer, log, retry, transaction } from '../lib.mjs';

const isText = (value) => typeof value === 'string' && value.length <= 500 && !value.includes('\0');

let lastReadPartition;

async function save(message) {
  const event = decode(message);
  const line = [event?.event_id, event?.host, event?.line];
  if (!line.every(isText)) return log(`skipping the invalid record at offset ${message.offset}`);
  await transaction((db) => db.query('INSERT INTO log_lines VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', line));
}

keepConsumer('pipeline', 'logs', (consumer) =>
  consumer.run({
    autoCommit: false,
    partitionsConsumedConcurrently: 3,
    eachMessage: async ({ topic, partition, message, heartbeat }) => {
      lastReadPartition = partition;
      await retry(() => save(message), heartbeat);
      const offset = String(Number(message.offset) + 1);
      await consumer.commitOffsets([{ topic, partition: FIXED ? partition : lastReadPartition, offset }]);
    },
  }),
);
