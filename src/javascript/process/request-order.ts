// The order in which a module's concurrent Kafka requests may reach the broker.

import { assertDefined } from '../../common/base/assert.ts';
import type { NewRecord } from '../../common/model/record.ts';
import { partitionOfKey } from '../../servers/kafka/producer/partitioner.ts';
import { ProduceCall } from '../../simulator/engine/operations/produce-call.ts';
import type { ServerCall } from '../../simulator/engine/operations/server-call.ts';
import type { Process } from '../../simulator/engine/participants/process.ts';

export class SendCall extends ProduceCall {
  /** Equal for the records of one partition. */
  readonly destination: string;

  constructor({ world, volatileState }: Process, record: NewRecord) {
    const producer = assertDefined(volatileState?.producer, 'producer');
    super(world, producer, world.recorder.eventIdOf(record), () => producer.enqueue({ record, timestamp: null }));
    const { topic, key, partition } = record;
    const count = world.recorder.monitor.world.partitions.get(topic)?.length ?? 1;
    const isHashed = key !== null && !world.isSpread(topic);
    const keyedPartition = isHashed ? partitionOfKey(producer.client.config['partitioner.class'], key, count) : key;
    this.destination = JSON.stringify([topic, count === 1 ? 0 : (partition ?? keyedPartition)]);
  }
}

/**
 * Whether `call` must wait for the unanswered requests before it. Sends follow producer rule P5, and a consumer commits its
 * offsets in order.
 */
export function isQueuedBehind(call: ServerCall, earlier: readonly ServerCall[]): boolean {
  if (call.name === 'commit-offset') return earlier.some(({ name }) => name === call.name);
  if (!(call instanceof SendCall)) return false;
  const { config } = call.producer.client;
  const window = config['enable.idempotence'] ? 1 : config['max.in.flight.requests.per.connection'];
  return (
    earlier.filter((other) => other instanceof SendCall && other.destination === call.destination).length >= window
  );
}
