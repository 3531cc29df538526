import type { Language } from '../../../common/model/text.js';
import type { Mistake } from '../../../simulator/grade/mistakes.js';
import { mistakes as en, type MistakeText } from '../../wording/en/mistakes.js';
import { mistakes as ru } from '../../wording/ru/mistakes.js';

export function mistakeText({ kind }: Pick<Mistake, 'kind'>, lang: Language): MistakeText {
  return { en, ru }[lang][kind];
}
