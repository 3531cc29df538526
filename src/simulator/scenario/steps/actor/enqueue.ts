import { described } from '../../../../common/yaml/rules.ts';
import { sentRecord } from '../../grammar/record.ts';
import { linkSend, sendSubject, sendText, sentEventsText } from '../producing.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const enqueue = defineActorStep({
  grammar: described('Puts a record in the producer\'s buffer without sending it. Name it with "as".', sentRecord),
  link: linkSend,
  modifiers: ['as', 'each', 'concludes'],
  expectKeys: ['records', ...REQUEST_KEYS],
  formatScriptLine: (send, events) => `${send.actor}: enqueue ${sendText(send, events)}`,
  subject: sendSubject,
  heading({ count }, step) {
    const event = sentEventsText(step);
    if (count === undefined) return { en: `queues ${event}`, ru: `ставит ${event} в очередь` };
    return { en: `queues ${count} events like ${event}`, ru: `ставит в очередь события вида ${event}: ${count}` };
  },
});
