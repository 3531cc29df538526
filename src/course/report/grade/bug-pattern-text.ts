import type { Language } from '../../../common/model/text.ts';
import type { BugPattern } from '../../../simulator/bug-patterns/bug-patterns.ts';
import { type BugPatternText, bugPatterns as en } from '../../../simulator/messages/bug-patterns.en.ts';
import { bugPatterns as ru } from '../../../simulator/messages/bug-patterns.ru.ts';

export function bugPatternText({ kind }: Pick<BugPattern, 'kind'>, lang: Language): BugPatternText {
  return { en, ru }[lang][kind];
}
