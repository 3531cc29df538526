import type { Language } from '../../../common/model/text.js';
import type { BugPattern } from '../../../simulator/grade/mistakes.js';
import { type BugPatternText, mistakes as en } from '../../wording/en/mistakes.js';
import { mistakes as ru } from '../../wording/ru/mistakes.js';

export function bugPatternText({ kind }: Pick<BugPattern, 'kind'>, lang: Language): BugPatternText {
  return { en, ru }[lang][kind];
}
