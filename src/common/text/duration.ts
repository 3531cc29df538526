import type { Language } from '../model/text.ts';

const second = { size: 1000, en: 's', ru: 'с' };
const units = [
  { size: 86_400_000, en: 'd', ru: 'сут' },
  { size: 3_600_000, en: 'h', ru: 'ч' },
  { size: 60_000, en: 'min', ru: 'мин' },
  second,
  { size: 1, en: 'ms', ru: 'мс' },
];

/** Formats a duration, for example `7 d 5 min`. */
export function durationText(milliseconds: number, lang: Language): string {
  const parts: string[] = [];
  let remainder = milliseconds;
  for (const unit of units) {
    const count = Math.floor(remainder / unit.size);
    if (count > 0) parts.push(`${count} ${unit[lang]}`);
    remainder %= unit.size;
  }
  return parts.join(' ') || `0 ${second[lang]}`;
}
