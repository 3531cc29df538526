import { localText } from '../../../../common/yaml/collections.js';
import { described } from '../../../../common/yaml/rules.js';
import { defineWorldStep } from '../step-type.js';

/** A step with the modifier `say` and no action. The modifier carries the text. */
export const say = defineWorldStep({
  grammar: described('Prints a comment.', localText),
  link: () => ({}),
  expectKeys: ['resumed'],
  formatScriptLine: () => 'say',
  heading: (_, { began }) => began.say ?? { en: '', ru: '' },
});
