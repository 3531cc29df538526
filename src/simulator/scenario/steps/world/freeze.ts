import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.ts';

export const freeze = defineWorldStep({
  grammar: described('Pauses a process or an actor, heartbeats included, like a long GC pause.', text),
  link: (name, { symbols }) => symbols.linkActor(name),
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor }) => `freeze ${actor}`,
  heading: () => ({ en: 'freezes: no poll, no heartbeat', ru: 'зависает: ни poll, ни heartbeat' }),
});
