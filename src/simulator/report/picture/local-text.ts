import type { LocalText } from '../../../common/model/text.ts';
import { Formatter } from '../formatter.ts';
import type { LazyText } from '../narration/moment.ts';
import { toSentence } from '../quiz-answer.ts';

const options = { columns: 80, color: 0, tables: 'changed' } as const;

export const formats = { en: new Formatter('en', options), ru: new Formatter('ru', options) };

export function localText(write: LazyText<string>): LocalText {
  return { en: write(formats.en), ru: write(formats.ru) };
}

/**
 * Formats text as a sentence. Multi-line text gets no final period, because it ends with a diff row or the author's own
 * text.
 */
export function sentence(write: LazyText<string>): LocalText {
  return localText((format) => {
    const text = format.truncate(write(format));
    return capitalize(text.includes('\n') ? text : toSentence(text));
  });
}

/** Formats each entry as a sentence in both languages, skipping null, false and empty entries. */
export function sentences(write: LazyText<readonly (string | null | false)[]>): LocalText[] {
  const lists = { en: write(formats.en), ru: write(formats.ru) };
  return lists.en.flatMap((text, index) => (text ? sentence(({ language }) => lists[language][index] || '') : []));
}

const ordinaryOpenings = [
  /^[а-я]/,
  /^(?:the|group|every|no|delayed|replication|steps?|line|nothing|queued for|a commit|a follower|compaction removes) /,
  /^(?:broker|record) \d/,
  /^topic \S+(?::| has no leader)/,
];

/** Capitalizes known opening words only. Many texts start with a name from the scenario, which must keep its case. */
function capitalize(text: string): string {
  const startsWithWord = ordinaryOpenings.some((opening) => opening.test(text));
  return startsWithWord ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
