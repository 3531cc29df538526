import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.ts';

export const crash = defineWorldStep({
  grammar: described('Kills a process or an actor: it loses its memory and its connections.', text),
  link: (name, { symbols }) => symbols.linkActor(name),
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor }) => `crash ${actor}`,
  heading: () => ({ en: 'crashes', ru: 'падает' }),
});
