import { localText } from '../../../../common/yaml/collections.ts';
import { described } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

/** A step with the modifier `say` and no action. The modifier carries the text. */
export const say = defineWorldStep({
  grammar: described('Prints a comment.', localText),
  link: () => ({}),
  expectKeys: ['resumed'],
  formatScriptLine: () => 'say',
  heading: (_, { began }) => began.say ?? { en: '', ru: '' },
});
