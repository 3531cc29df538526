import type { Mistake } from '../../grade/mistakes.js';
import type { Language } from '../../model/text.js';
import { mistakes as en, type MistakeText } from '../../wording/en/mistakes.js';
import { mistakes as ru } from '../../wording/ru/mistakes.js';

export function mistakeText({ kind }: Pick<Mistake, 'kind'>, lang: Language): MistakeText {
  return { en, ru }[lang][kind];
}
