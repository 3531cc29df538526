import type { Language } from '../model/text.js';

const sizes = [86_400_000, 3_600_000, 60_000, 1000, 1];
const units = { en: ['d', 'h', 'min', 's', 'ms'], ru: ['сут', 'ч', 'мин', 'с', 'мс'] };

/** Formats a duration, for example `7 d 5 min`. */
export function durationText(milliseconds: number, lang: Language): string {
  const parts = sizes.flatMap((size, index) => {
    const count = Math.floor((milliseconds % (sizes[index - 1] ?? Infinity)) / size);
    return count > 0 ? `${count} ${units[lang][index]}` : [];
  });
  return parts.join(' ') || `0 ${units[lang][3]}`;
}
