import type { LocalText } from '../../model/text.js';
import { picture as en } from '../../wording/en/picture.js';
import { picture as ru } from '../../wording/ru/picture.js';
import { toSentence } from '../predict/answer.js';
import type { Formatter } from '../story/formatter.js';
import { PictureFormatter } from './formatter.js';

export type PictureWords = typeof en;
export type Write<T> = (words: PictureWords, format: Formatter) => T;

export const formats = { en: new PictureFormatter('en', en), ru: new PictureFormatter('ru', ru) };

export function localText(write: Write<string>): LocalText {
  return { en: write(en, formats.en), ru: write(ru, formats.ru) };
}

export function sentence(write: Write<string>): LocalText {
  return localText((words, format) => capitalize(toSentence(format.truncate(write(words, format)))));
}

/** Skips the entries that are null, false or empty. */
export function sentences(write: Write<readonly (string | null | false)[]>): LocalText[] {
  const lists = { en: write(en, formats.en), ru: write(ru, formats.ru) };
  return lists.en.flatMap((text, index) => (text ? sentence((_, { language }) => lists[language][index] || '') : []));
}

/** Many texts start with a name from the scenario, which must keep its case. */
function capitalize(text: string): string {
  const startsWithWord =
    /^(?:[а-я]|(?:the|group|every|no|delayed|replication|step|line|nothing|queued for|a commit|a follower) )/.test(
      text,
    );
  return startsWithWord ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
