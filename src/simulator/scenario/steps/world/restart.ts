import { described, text } from '../../../../common/yaml/rules.js';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.js';

export const restart = defineWorldStep({
  grammar: described('Starts a process or an actor again. Stops it first if it is running.', text),
  link: (name, { symbols }) => symbols.linkActor(name),
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor }) => `restart ${actor}`,
  heading: () => ({ en: 'restarts', ru: 'перезапускается' }),
});
