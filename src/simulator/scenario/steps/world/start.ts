import { described, text } from '../../../../common/yaml/rules.ts';
import { linkProcessOnly, withWaitedTime } from '../lifecycle.ts';
import { defineWorldStep } from '../step-type.ts';

export const start = defineWorldStep({
  grammar: described('Starts a process that is not running, and waits until its group is stable.', text),
  link: (name, context) => linkProcessOnly(name, 'start', context),
  expectKeys: ['resumed'],
  formatScriptLine: ({ actor }) => `start ${actor}`,
  heading: (_, step) => withWaitedTime({ en: 'starts', ru: 'запускается' }, step),
});
