import { described, text } from '../../../../common/yaml/rules.ts';
import { linkQueued, sentEventsText } from '../producing.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const ack = defineActorStep({
  grammar: described("Sends the queued record with this name and gets the broker's reply.", text),
  link: linkQueued,
  modifiers: ['fault', 'as', 'each', 'concludes'],
  expectKeys: ['records', ...REQUEST_KEYS],
  operations: () => ['produce'],
  formatScriptLine: ({ actor, name }) => `${actor}: ack ${name}`,
  subject: ({ name }) => ({ text: name }),
  heading({ text }, step) {
    const event = sentEventsText(step) || text;
    return { en: `sends the queued ${event}`, ru: `отправляет ${event} из очереди` };
  },
});
