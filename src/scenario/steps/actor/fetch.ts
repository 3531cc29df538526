import { limits } from '../../../base/limits.js';
import { partition } from '../../grammar/names.js';
import { mapping, optional, shorthand } from '../../yaml/collections.js';
import { described, integer, orNothing } from '../../yaml/rules.js';
import { checkAssigned, findConsumer } from '../consuming.js';
import { defineActorWord, REQUEST_KEYS } from '../word.js';

export const fetch = defineActorWord({
  grammar: described(
    'Reads records from the current position.',
    orNothing(
      shorthand('max', mapping({ max: optional(integer(1, limits.recordsPerFetch)), partition: optional(partition) })),
    ),
  ),
  canStandAlone: true,
  link(written, context) {
    const { max, partition } = written ?? {};
    const consumer = findConsumer(context);
    if (!consumer || !checkAssigned(partition, consumer, context.reader)) return undefined;
    return { actor: context.actor, max: max?.value ?? null, partition: partition?.value ?? null };
  },
  modifiers: ['fault', 'as', 'each', 'concludes'],
  expects: ['records', ...REQUEST_KEYS],
  operations: () => ['fetch'],
  script: ({ actor, max, partition }) =>
    `${actor}: fetch${max === null ? '' : ` at most ${max}`}${partition === null ? '' : ` from partition ${partition}`}`,
  subject: ({ partition }) => (partition === null ? {} : { partition }),
  heading: ({ partition }) =>
    partition === undefined
      ? { en: 'reads from Kafka', ru: 'читает из Kafka' }
      : { en: `reads from partition ${partition}`, ru: `читает из партиции ${partition}` },
});
