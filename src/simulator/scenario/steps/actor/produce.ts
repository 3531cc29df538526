import { described } from '../../../../common/yaml/rules.ts';
import { sentRecord } from '../../grammar/record.ts';
import { linkSend, sendSubject, sendText, sentEventsText } from '../producing.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const produce = defineActorStep({
  // A list becomes one step for each record before the grammar reads it.
  grammar: described("Sends a record and waits for the broker's reply. A list sends its records in order.", {
    ...sentRecord,
    schema: { oneOf: [sentRecord.schema, { type: 'array', items: sentRecord.schema, minItems: 1 }] },
  }),
  link: linkSend,
  modifiers: ['fault', 'as', 'each', 'unless', 'concludes', 'writes'],
  expectKeys: ['records', ...REQUEST_KEYS],
  operations: () => ['produce'],
  formatScriptLine: (send, events) => `${send.actor}: produce ${sendText(send, events)}`,
  subject: sendSubject,
  heading({ count }, step) {
    const event = sentEventsText(step);
    if (count === undefined) return { en: `sends ${event}`, ru: `отправляет ${event}` };
    return { en: `sends ${count} events like ${event}`, ru: `отправляет события вида ${event}: ${count}` };
  },
});
