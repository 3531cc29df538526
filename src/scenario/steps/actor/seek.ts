import { eventsOf } from '../../../trace/steps.js';
import { partition } from '../../grammar/names.js';
import { template } from '../../grammar/values.js';
import { canBeNumber } from '../../link/record.js';
import { templateText } from '../../template.js';
import { mapping, optional, required } from '../../yaml/collections.js';
import { described } from '../../yaml/rules.js';
import { checkAssigned, findConsumer, onlyPartitionOf } from '../consuming.js';
import { defineActorWord, REQUEST_KEYS } from '../word.js';

export const seek = defineActorWord({
  grammar: described(
    'Moves the consumer to an offset without committing it.',
    mapping({ partition: optional(partition), offset: required(template) }),
  ),
  acceptsProcess: true,
  link({ partition: given, offset }, context) {
    const { actor, reader } = context;
    const consumer = findConsumer(context);
    if (!consumer) return undefined;
    context.checkReferences(offset.template, offset.span);
    if (!checkAssigned(given, consumer, reader)) return undefined;
    const partition = given?.value ?? onlyPartitionOf(consumer);
    if (partition === undefined) return reader.wrongValue(offset.span, 'partition-beside-offset');
    if (!canBeNumber(offset.template)) return reader.wrongValue(offset.span, 'offset', templateText(offset.template));
    return { actor, partition, offset: offset.template };
  },
  modifiers: ['each', 'concludes'],
  expects: REQUEST_KEYS,
  script: ({ actor, partition, offset }) => `${actor}: seek partition ${partition} to ${templateText(offset)}`,
  subject: ({ partition, offset }) => ({ partition, text: templateText(offset) }),
  heading({ partition, text }, { events }) {
    const offset = eventsOf(events, 'position-moved')[0]?.offset ?? text;
    return {
      en: `seeks to offset ${offset} in partition ${partition}`,
      ru: `делает seek на offset ${offset} в партиции ${partition}`,
    };
  },
});
