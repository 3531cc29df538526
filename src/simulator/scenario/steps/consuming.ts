import type { LocalText } from '../../../common/model/text.ts';
import { type FieldValues, optional } from '../../../common/yaml/collections.ts';
import { type Located, type Reader, truncateNames } from '../../../common/yaml/reader.ts';
import { text } from '../../../common/yaml/rules.ts';
import type { StepSubject } from '../../trace/event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { partition } from '../grammar/names.ts';
import { findByName, type SymbolTable } from '../link/symbol-table.ts';
import type { ConsumerSpec } from '../setup.ts';
import type { ActorContext } from './step-type.ts';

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

export function topicsReadBy({ group }: ConsumerSpec, symbols: SymbolTable): readonly string[] {
  const spec = findByName(symbols.groups, group);
  return spec ? topicsOf(spec) : [];
}

/** The topic that a step names. It may be left out if the consumer's group reads only one. */
export function linkTopic(
  topic: Located<string> | undefined,
  consumer: ConsumerSpec,
  { symbols, reader, span }: ActorContext,
): string | undefined {
  const topics = topicsReadBy(consumer, symbols);
  if (!topic) return topics.length > 1 ? reader.wrongValue(span, { is: 'topic-of-group', topics }) : (topics[0] ?? '');
  return topics.includes(topic.value) ? topic.value : reader.unknownName('topic-of-group', topic, topics);
}

/** The keys with which a step picks some of a consumer's partitions. */
export const selectionFields = { partition: optional(partition), topic: optional(text) };

/**
 * A subset of a consumer's partitions. A null field matches everything. A partition without a topic refers to the
 * group's only topic.
 */
export interface PartitionSelection {
  readonly actor: string;
  readonly topic: string | null;
  readonly partition: number | null;
}

export function linkSelection(
  { topic, partition }: Partial<FieldValues<typeof selectionFields>>,
  context: ActorContext,
): PartitionSelection | undefined {
  const consumer = findConsumer(context);
  if (!consumer || !checkAssigned(partition, consumer, context.reader)) return undefined;
  if ((topic || partition) && linkTopic(topic, consumer, context) === undefined) return undefined;
  if (topic && partition && !context.symbols.checkPartition(partition, topic.value)) return undefined;
  return { actor: context.actor, topic: topic?.value ?? null, partition: partition?.value ?? null };
}

type SelectionSubject = Pick<StepSubject, 'topic' | 'partition'>;

export function selectionSubject({ topic, partition }: PartitionSelection): SelectionSubject {
  return { ...(partition !== null && { partition }), ...(topic !== null && { topic }) };
}

/** Describes the selection, or returns null if it covers all partitions. The Russian text is in the genitive case. */
export function selectionText({ topic, partition }: SelectionSubject): LocalText | null {
  if (partition === undefined) return topic === undefined ? null : { en: topic, ru: topic };
  if (topic === undefined) return { en: `partition ${partition}`, ru: `партиции ${partition}` };
  return { en: `partition ${partition} of ${topic}`, ru: `партиции ${partition} топика ${topic}` };
}
