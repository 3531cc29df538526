import type { LocalText } from '../../../../common/model/text.ts';
import { mapping, shorthand } from '../../../../common/yaml/collections.ts';
import { described, orNothing } from '../../../../common/yaml/rules.ts';
import { linkSelection, selectionFields, selectionSubject, selectionText } from '../consuming.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

function definePauseStep(word: 'pause' | 'resume', description: string, verb: LocalText) {
  return defineActorStep({
    grammar: described(description, orNothing(shorthand('partition', mapping(selectionFields)))),
    link: (parsed, context) => linkSelection(parsed ?? {}, context),
    modifiers: ['concludes'],
    expectKeys: REQUEST_KEYS,
    formatScriptLine: (action) =>
      `${action.actor}: ${word} ${selectionText(selectionSubject(action))?.en ?? ''}`.trimEnd(),
    subject: selectionSubject,
    heading(subject) {
      const { en, ru } = selectionText(subject) ?? { en: 'all its partitions', ru: 'всех своих партиций' };
      return { en: `${verb.en} ${en}`, ru: `${verb.ru} ${ru}` };
    },
  });
}

export const pause = definePauseStep(
  'pause',
  'Stops fetching from some or all assigned partitions. The consumer keeps them and stays in its group.',
  { en: 'pauses', ru: 'приостанавливает чтение' },
);

export const resume = definePauseStep('resume', 'Fetches from paused partitions again.', {
  en: 'resumes',
  ru: 'возобновляет чтение',
});
