import type { Language } from '../../../common/model/text.js';
import type { BugPattern } from '../../../simulator/bug-patterns/bug-patterns.js';
import { type BugPatternText, bugPatterns as en } from '../../../simulator/messages/bug-patterns.en.js';
import { bugPatterns as ru } from '../../../simulator/messages/bug-patterns.ru.js';

export function bugPatternText({ kind }: Pick<BugPattern, 'kind'>, lang: Language): BugPatternText {
  return { en, ru }[lang][kind];
}
