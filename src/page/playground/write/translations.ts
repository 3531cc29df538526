import { LANGUAGES, type Language } from '../../../common/model/text.ts';

/** Shorter texts are not folded, because the placeholder would take as much space. */
const minLength = 60;

/** Finds the long texts in languages other than `lang`. Each range runs from the key's colon to the end of the text. */
export function findTranslations(text: string, lang: Language): { from: number; to: number }[] {
  const keys = LANGUAGES.filter((language) => language !== lang).join('|');
  // The groups are the indented key, its indentation, and the value with its continuation lines.
  const entry = new RegExp(`^(( +)(?:${keys}): )(.*(?:\\n\\2 +\\S.*)*)`, 'gm');
  const hasCurrentLanguage = new RegExp(`^[ -]+${lang}: `, 'm').test(text);
  if (!hasCurrentLanguage) return [];
  return [...text.matchAll(entry)].flatMap((match) => {
    const [wholeEntry, key = '', _indentation, value = ''] = match;
    return value.length >= minLength ? { from: match.index + key.length, to: match.index + wholeEntry.length } : [];
  });
}
