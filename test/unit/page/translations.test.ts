import { expect, test } from 'vitest';
import { findTranslations } from '../../../src/page/playground/write/translations.ts';

const long = 'слово '.repeat(12).trim();
const folded = (text: string, lang: 'en' | 'ru') =>
  findTranslations(text, lang).map(({ from, to }) => text.slice(from, to));

test('the long texts of the other language are folded, up to the next key', () => {
  const text = `title:\n  en: Short\n  ru: Коротко\nteaches:\n  en: Short\n  ru: >-\n    ${long}\n    ещё\nsteps: []\n`;
  expect(folded(text, 'en')).toEqual([`>-\n    ${long}\n    ещё`]);
  expect(folded(text, 'ru')).toEqual([]);
});

test('a scenario in one language stays open', () => {
  expect(folded(`teaches:\n  ru: ${long}\n`, 'en')).toEqual([]);
});
