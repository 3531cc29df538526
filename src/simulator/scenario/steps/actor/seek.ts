import { mapping, required } from '../../../../common/yaml/collections.ts';
import { described } from '../../../../common/yaml/rules.ts';
import { templateText, withValues } from '../../../../common/yaml/template.ts';
import { eventsOf } from '../../../trace/steps.ts';
import { template } from '../../grammar/values.ts';
import { canBeNumber } from '../../link/record.ts';
import { checkAssigned, findConsumer, linkTopic, onlyPartitionOf, selectionFields } from '../consuming.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const seek = defineActorStep({
  grammar: described(
    'Moves the consumer to an offset without committing it.',
    mapping({ ...selectionFields, offset: required(template) }),
  ),
  link({ topic, partition: explicitPartition, offset }, context) {
    const { actor, reader } = context;
    const consumer = findConsumer(context);
    if (!consumer) return undefined;
    context.checkReferences(offset.template, offset.span);
    if (!checkAssigned(explicitPartition, consumer, reader)) return undefined;
    if (linkTopic(topic, consumer, context) === undefined) return undefined;
    if (topic && explicitPartition && !context.symbols.checkPartition(explicitPartition, topic.value)) return undefined;
    const partition = explicitPartition?.value ?? onlyPartitionOf(consumer);
    if (partition === undefined) return reader.wrongValue(offset.span, 'partition-beside-offset');
    if (!canBeNumber(offset.template)) return reader.wrongValue(offset.span, 'offset', templateText(offset.template));
    return { actor, topic: topic?.value ?? null, partition, offset: offset.template };
  },
  modifiers: ['each', 'concludes'],
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor, topic, partition, offset }) =>
    `${actor}: seek partition ${partition}${topic === null ? '' : ` of ${topic}`} to ${templateText(offset)}`,
  subject: ({ topic, partition, offset }) => ({
    partition,
    text: templateText(offset),
    ...(topic !== null && { topic }),
  }),
  heading({ topic, partition, text }, { began, events }) {
    const offset = eventsOf(events, 'position-moved')[0]?.offset ?? withValues(text, began.subject.values);
    const target = offset === null ? { en: '', ru: '' } : { en: ` to offset ${offset}`, ru: ` на offset ${offset}` };
    return {
      en: `seeks${target.en} in partition ${partition}${topic === undefined ? '' : ` of ${topic}`}`,
      ru: `делает seek${target.ru} в партиции ${partition}${topic === undefined ? '' : ` топика ${topic}`}`,
    };
  },
});
