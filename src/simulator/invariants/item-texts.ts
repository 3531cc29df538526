import type { LocalText } from '../../common/model/text.js';

// Evidence shows an item as its value, as `-` if it is absent, or as `+` if only its presence is known.

/** The note after the name of an item. */
export function valueNote(value: string | undefined): LocalText {
  if (value === '-') return { en: ' (deleted)', ru: ' (больше нет)' };
  const note = value === '+' ? '' : ` (${value})`;
  return { en: note, ru: note };
}

/** Completes "the client ...". */
export function readPhrase(value: string | undefined): LocalText {
  if (value === '-') return { en: 'does not find it', ru: 'не находит его' };
  if (value === '+') return { en: 'finds it', ru: 'видит, что он есть' };
  return { en: `reads ${value}`, ru: `видит ${value}` };
}
