import { mapping, optional, required, shorthand } from '../../../../common/yaml/collections.ts';
import { described, text } from '../../../../common/yaml/rules.ts';
import { injectableErrors } from '../../../../servers/kafka/errors.ts';
import { linkQueued, sentEventsText } from '../producing.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

const defaultError = 'REQUEST_TIMED_OUT';
const errors: readonly string[] = [...injectableErrors.produce, defaultError];

export const nack = defineActorStep({
  grammar: described(
    'The producer gives up sending the queued record with this name.',
    shorthand('record', mapping({ record: required(text), error: optional(text) })),
  ),
  link({ record, error }, context) {
    if (error && !errors.includes(error.value)) return context.reader.unknownName('broker-error', error, errors);
    const queued = linkQueued(record, context);
    return queued && { ...queued, error: error?.value ?? defaultError };
  },
  modifiers: ['each', 'concludes'],
  expectKeys: ['records', ...REQUEST_KEYS],
  formatScriptLine: ({ actor, name, error }) => `${actor}: nack ${name} (${error})`,
  subject: ({ name }) => ({ text: name }),
  heading({ text }, step) {
    const event = sentEventsText(step) || text;
    return { en: `gives up sending ${event}`, ru: `так и не смог отправить ${event}` };
  },
});
