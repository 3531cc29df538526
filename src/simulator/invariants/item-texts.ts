import type { LocalText } from '../../common/model/text.ts';

// Evidence shows an item as its value, as `-` if it is absent, or as `+` if only its presence is known.

/** The note after the name of an item. */
export function valueNote(value: string | undefined): LocalText {
  if (value === '-') return { en: ' (deleted)', ru: ' (удалён)' };
  const note = value === '+' ? '' : ` (${value})`;
  return { en: note, ru: note };
}

/** Completes "the client ...". */
export function readPhrase(value: string | undefined): LocalText {
  if (value === '-') return { en: 'does not find it', ru: 'не нашёл его' };
  if (value === '+') return { en: 'finds it', ru: 'снова нашёл его' };
  return { en: `reads ${value}`, ru: `получил ${value}` };
}
