import { described } from '../../../../common/yaml/rules.js';
import { sentRecord } from '../../grammar/record.js';
import { linkSend, sendSubject, sendText, sentEventsText } from '../producing.js';
import { defineActorStep, REQUEST_KEYS } from '../step-type.js';

export const produce = defineActorStep({
  grammar: described("Sends a record and waits for the broker's reply.", sentRecord),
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
