import type { ConsumerSpec } from '../setup.js';
import { type Located, type Reader, truncateNames } from '../yaml/reader.js';
import type { ActorContext } from './word.js';

/** The consumer settings of the step's participant. Reports an error if it has no group. */
export function findConsumer({ symbols, reader, key, actor, word }: ActorContext): ConsumerSpec | undefined {
  return symbols.participant(key)?.consumer ?? reader.actorLacks(key.span, { actor, lack: 'group', action: word });
}

/** Like {@link findConsumer}, and also reports a consumer that assigns its partitions instead of subscribing. */
export function findSubscriber(context: ActorContext): ConsumerSpec | undefined {
  const consumer = findConsumer(context);
  if (!consumer || consumer.partitions === null) return consumer;
  const { reader, key, actor, word } = context;
  return reader.actorLacks(key.span, { actor, lack: 'subscribe', action: word });
}

/** Reports a partition that the consumer does not read. The partitions of a subscriber are known only at run time. */
export function checkAssigned(
  partition: Located<number> | undefined,
  { partitions, discoversPartitions }: ConsumerSpec,
  reader: Reader,
): boolean {
  if (!partition || partitions === null || discoversPartitions || partitions.includes(partition.value)) return true;
  reader.report('unknown-name', partition.span, {
    what: 'assigned-partition',
    name: String(partition.value),
    nearest: [],
    known: truncateNames(partitions.map(String)),
  });
  return false;
}

export function onlyPartitionOf({ partitions, discoversPartitions }: ConsumerSpec): number | undefined {
  return partitions?.length === 1 && !discoversPartitions ? partitions[0] : undefined;
}
