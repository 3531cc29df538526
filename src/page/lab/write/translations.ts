import { LANGUAGES, type Language } from '../../../common/model/text.js';

/** A shorter text takes no more room than its placeholder does. */
const minLength = 60;

/** The long texts in the other languages than `lang`, each from the colon of its key to its end. */
export function translationsIn(text: string, lang: Language): { from: number; to: number }[] {
  const keys = LANGUAGES.filter((each) => each !== lang).join('|');
  const entry = new RegExp(`^(( +)(?:${keys}): )(.*(?:\\n\\2 +\\S.*)*)`, 'gm');
  const hasOwn = new RegExp(`^[ -]+${lang}: `, 'm').test(text);
  return [...text.matchAll(entry)].flatMap(({ index, 0: whole, 1: key = '', 3: value = '' }) =>
    hasOwn && value.length >= minLength ? { from: index + key.length, to: index + whole.length } : [],
  );
}
