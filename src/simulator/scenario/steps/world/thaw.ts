import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep, RESULT_KEYS } from '../step-type.ts';

export const thaw = defineWorldStep({
  grammar: described('Resumes a frozen process or actor. It does not know that time has passed.', text),
  link: (name, { symbols }) => symbols.linkActor(name),
  // Replies that arrived during the freeze are delivered in this step.
  expectKeys: RESULT_KEYS,
  formatScriptLine: ({ actor }) => `thaw ${actor}`,
  heading: () => ({ en: 'wakes up, unaware that time has passed', ru: 'отвисает и не знает, что прошло время' }),
});
