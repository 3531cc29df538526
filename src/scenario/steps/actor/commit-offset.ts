import { ownOperations } from '../../../trace/steps.js';
import { partitionKey } from '../../grammar/names.js';
import { template } from '../../grammar/values.js';
import { canBeNumber, checkPartition } from '../../link/record.js';
import { findByName } from '../../link/symbol-table.js';
import type { ConsumerSpec } from '../../setup.js';
import { templateText } from '../../template.js';
import { entries, mapping, optional, shorthand } from '../../yaml/collections.js';
import { described, type Read, signedInteger, text, trueOrFalse } from '../../yaml/rules.js';
import { findConsumer, onlyPartitionOf } from '../consuming.js';
import { type ActorContext, defineActorWord, REQUEST_KEYS } from '../word.js';

const commitRule = shorthand(
  'offset',
  mapping({
    offset: optional(template),
    partition: optional(template),
    offsets: optional(entries(partitionKey, template)),
    metadata: optional(text),
    async: optional(trueOrFalse),
  }),
);

export const commitOffset = defineActorWord({
  grammar: described('Commits the next offset that the group will read.', commitRule),
  link(written, context) {
    const { actor, symbols, reader, span } = context;
    const consumer = findConsumer(context);
    const offsets = consumer && listOffsets(written, consumer, context);
    if (!offsets) return undefined;
    if (offsets.length === 0) return reader.report('missing-key', context.key.span, { keys: ['offset'] });
    const topic = findByName(symbols.groups, consumer.group)?.topic ?? '';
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
      offsets: offsets.map(({ partition, offset }) => ({ partition: partition.template, offset: offset.template })),
      metadata: written.metadata?.value ?? '',
      async: written.async?.value ?? false,
    };
  },
  modifiers: ['fault', 'each', 'concludes'],
  expects: REQUEST_KEYS,
  operations: () => ['commit-offset'],
  script({ actor, offsets, metadata, async }) {
    const pairs = offsets.map(({ partition, offset }) => `${templateText(partition)}:${templateText(offset)}`);
    const options = `${metadata === '' ? '' : `, metadata ${metadata}`}${async ? ', async' : ''}`;
    return `${actor}: commit-offset ${pairs.join(' ')}${options}`;
  },
  subject: ({ offsets }) => ({
    text: offsets
      .map(({ partition, offset }) => `${templateText(offset)} (partition ${templateText(partition)})`)
      .join(', '),
  }),
  heading({ text }, step) {
    // Prefer the numbers that the broker got: the scenario may have written expressions.
    const committed = ownOperations(step).flatMap(({ result }) => (result?.kind === 'offset' ? [result.offset] : []));
    const offsets = committed.join(', ') || text.replace(/ \(partition [^)]*\)/g, '');
    return { en: `commits offset ${offsets}`, ru: `коммитит offset ${offsets}` };
  },
});

/** Turns both forms into one list: `offsets` by partition, or one `offset` with an optional `partition`. */
function listOffsets(
  { offset, partition, offsets }: Read<typeof commitRule>,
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
  const only = onlyPartitionOf(consumer);
  if (only === undefined) return reader.wrongValue(offset.span, 'partition-beside-offset');
  return [{ partition: { template: [String(only)], span }, offset }];
}
