import { entries, type FieldValues, optional } from '../../../common/yaml/collections.ts';
import { type Read, signedInteger, text } from '../../../common/yaml/rules.ts';
import { type Template, templateText, withValues } from '../../../common/yaml/template.ts';
import type { StepEvents } from '../../trace/steps.ts';
import { partitionKey } from '../grammar/names.ts';
import { template } from '../grammar/values.ts';
import { canBeNumber, checkPartition } from '../link/record.ts';
import type { ConsumerSpec } from '../setup.ts';
import { findConsumer, linkTopic, onlyPartitionOf, topicsReadBy } from './consuming.ts';
import type { ActorContext } from './step-type.ts';

/** The keys that `commit-offset` and `send-offsets` share. */
export const offsetFields = {
  offset: optional(template),
  partition: optional(template),
  offsets: optional(entries(partitionKey, template)),
  topic: optional(template),
  metadata: optional(text),
};

export interface Offsets {
  readonly actor: string;
  /** The topic; null if the group reads only one. */
  readonly topic: Template | null;
  readonly offsets: readonly { readonly partition: Template; readonly offset: Template }[];
  readonly metadata: string;
}

export function linkOffsets(parsed: FieldValues<typeof offsetFields>, context: ActorContext): Offsets | undefined {
  const { actor, symbols, reader, span } = context;
  const consumer = findConsumer(context);
  const offsets = consumer && listOffsets(parsed, consumer, context);
  if (!offsets) return undefined;
  if (offsets.length === 0) return reader.report('missing-key', context.key.span, { keys: ['offset'] });
  const topic = topicToCheck(parsed.topic, consumer, context);
  if (topic === undefined) return undefined;
  for (const { partition, offset } of offsets) {
    context.checkReferences(partition.template, span);
    context.checkReferences(offset.template, span);
    if (!checkPartition(partition.template, topic, partition.span, symbols)) return undefined;
    // A negative offset passes, so that a scenario can show how the client rejects it.
    if (!canBeNumber(offset.template, signedInteger)) {
      return reader.wrongValue(offset.span, 'any-offset', templateText(offset.template));
    }
  }
  return {
    actor,
    topic: parsed.topic?.template ?? null,
    offsets: offsets.map(({ partition, offset }) => ({ partition: partition.template, offset: offset.template })),
    metadata: parsed.metadata?.value ?? '',
  };
}

/** Formats the offsets for `show`. */
export function formatOffsets({ topic, offsets, metadata }: Offsets): string {
  const pairs = offsets.map(({ partition, offset }) => `${templateText(partition)}:${templateText(offset)}`);
  const words = topic ? [templateText(topic), ...pairs] : pairs;
  const metadataSuffix = metadata === '' ? '' : `, metadata ${metadata}`;
  return words.join(' ') + metadataSuffix;
}

/** The note that {@link offsetsSubject} puts after each offset. */
const partitionNotePattern = / \(partition [^)]*\)/g;

export function offsetsSubject({ topic, offsets }: Offsets): { readonly text: string } {
  const topicSuffix = topic ? ` of ${templateText(topic)}` : '';
  return {
    text: offsets
      .map(({ partition, offset }) => `${templateText(offset)} (partition ${templateText(partition)}${topicSuffix})`)
      .join(', '),
  };
}

/**
 * Formats the offsets, preferring the values that the broker received. Returns null if the step's expression had no
 * value.
 */
export function offsetsText(received: readonly number[], { began: { subject } }: StepEvents): string | null {
  if (received.length > 0) return received.join(', ');
  const withoutPartitions = (subject.text ?? '').replace(partitionNotePattern, '');
  return withValues(withoutPartitions, subject.values);
}

/** The topic that a literal partition must be in. For an expression, that is the topic with the most partitions. */
function topicToCheck(
  parsed: Read<typeof template> | undefined,
  consumer: ConsumerSpec,
  context: ActorContext,
): string | undefined {
  const { symbols } = context;
  if (!parsed || parsed.template.every((part) => typeof part === 'string'))
    return linkTopic(parsed && { value: parsed.template.join(''), span: parsed.span }, consumer, context);
  context.checkReferences(parsed.template, parsed.span);
  return symbols.largestTopic(topicsReadBy(consumer, symbols));
}

/** Turns both forms into one list: `offsets` by partition, or one `offset` with an optional `partition`. */
function listOffsets(
  { offset, partition, offsets }: FieldValues<typeof offsetFields>,
  consumer: ConsumerSpec,
  { reader, span }: ActorContext,
): Record<'partition' | 'offset', Read<typeof template>>[] | undefined {
  if (offsets && !offset) {
    if (partition) return reader.wrongValue(partition.span, 'partition-with-offset');
    return offsets.map(({ name, value }) => ({
      partition: { template: [name.value], span: name.span },
      offset: value,
    }));
  }
  if (offsets || !offset) return reader.wrongValue(span, 'offset-or-offsets');
  if (partition) return [{ partition, offset }];
  const onlyPartition = onlyPartitionOf(consumer);
  if (onlyPartition === undefined) return reader.wrongValue(offset.span, 'partition-beside-offset');
  return [{ partition: { template: [String(onlyPartition)], span }, offset }];
}
