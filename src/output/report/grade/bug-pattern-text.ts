import type { Language } from '../../../common/model/text.js';
import type { BugPattern } from '../../../simulator/grade/bug-patterns.js';
import { type BugPatternText, bugPatterns as en } from '../../wording/en/bug-patterns.js';
import { bugPatterns as ru } from '../../wording/ru/bug-patterns.js';

export function bugPatternText({ kind }: Pick<BugPattern, 'kind'>, lang: Language): BugPatternText {
  return { en, ru }[lang][kind];
}
