import { numberedRecord } from '../../../common/model/numbered-record.ts';
import { Producer } from '../../../servers/kafka/producer/producer.ts';
import { LimitExceeded } from '../../../servers/postgres/database.ts';
import type { TopicSpec } from '../../scenario/setup.ts';
import { withSpreadPartition } from '../clients/spread.ts';
import { SetupStopped } from '../scenario-failed.ts';
import { takeBrokerEvents } from './broker-events.ts';
import type { KafkaWorld } from './kafka-world.ts';

/**
 * Appends the `records` of each topic, partitioned as by a default producer. Call it before the initial rows are
 * recorded: `key-order` ranks events by their first appearance, and a published event is older than a pending row.
 * @throws SetupStopped at the memory limit.
 */
export function appendInitialRecords(world: KafkaWorld & { checkMemory(): void }, topics: readonly TopicSpec[]): void {
  const { broker, network, recorder } = world;
  for (const { name, records, eventId, spread } of topics) {
    if (!records) continue;
    const producer = new Producer(network, { 'enable.idempotence': false });
    for (const initial of records) {
      for (let number = 1; number <= initial.count; number++) {
        const record = numberedRecord(initial, number, initial.count, eventId);
        const placedRecord = spread ? withSpreadPartition(record, recorder.monitor.world) : record;
        const enqueued = producer.enqueue(placedRecord, initial.timestamp);
        producer.deliverRecord(enqueued, network.now);
        for (const event of takeBrokerEvents(broker, recorder.monitor.world))
          recorder.emit(event.kind === 'record-appended' ? { ...event, initial: true } : event);
        checkMemory(world, name);
      }
    }
  }
}

function checkMemory(world: { checkMemory(): void }, topic: string): void {
  try {
    world.checkMemory();
  } catch (error) {
    throw error instanceof LimitExceeded ? new SetupStopped(`topics: ${topic}`, null, error) : error;
  }
}
