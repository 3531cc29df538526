import { described, text } from '../../../../common/yaml/rules.ts';
import { eventsOf } from '../../../trace/steps.ts';
import { linkProcessOnly } from '../lifecycle.ts';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.ts';

export const stop = defineWorldStep({
  grammar: described(
    'Sends SIGTERM to a process: it finishes what it has polled, flushes its producer and leaves its group.',
    text,
  ),
  link: (name, context) => linkProcessOnly(name, 'stop', context),
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor }) => `stop ${actor}`,
  heading(_, { began, events }) {
    const hasExited = eventsOf(events, 'process').some(({ name }) => name === began.actor);
    if (hasExited) return { en: 'shuts down (SIGTERM)', ru: 'штатно останавливается (SIGTERM)' };
    if (events[0]?.kind === 'step-skipped') return { en: 'gets SIGTERM', ru: 'получает SIGTERM' };
    return { en: 'gets SIGTERM, but still waits for a reply', ru: 'получает SIGTERM, но ещё ждёт ответа' };
  },
});
