import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.ts';

export const restart = defineWorldStep({
  grammar: described(
    'Closes the clients of a process or an actor at once, even in the middle of its work, and starts it again.',
    text,
  ),
  link: (name, { symbols }) => symbols.linkActor(name),
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor }) => `restart ${actor}`,
  heading: () => ({ en: 'restarts', ru: 'перезапускается' }),
});
