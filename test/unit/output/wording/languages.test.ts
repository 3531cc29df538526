import { describe, expect, test } from 'vitest';
import { en as cliEn } from '../../../../src/output/wording/en/cli.js';
import { ru as cliRu } from '../../../../src/output/wording/ru/cli.js';
import { wordings } from '../../../../src/output/wording/wordings.js';

/** All messages by key path. Message functions are called with dummy values. */
function textsOf(wording: unknown, place = ''): [place: string, text: string][] {
  if (typeof wording === 'string') return [[place, wording]];
  if (typeof wording === 'function') {
    const made: unknown = tryToMake(wording as (...values: unknown[]) => unknown);
    return typeof made === 'string' ? [[place, made]] : [];
  }
  if (typeof wording !== 'object' || wording === null) return [];
  return Object.entries(wording).flatMap(([key, value]) => textsOf(value, place === '' ? key : `${place}.${key}`));
}

function tryToMake(make: (...values: unknown[]) => unknown): unknown {
  for (const value of ['1', 1, {}, []]) {
    try {
      return make(value, value, value, value, value);
    } catch {
      // The function expects another argument type.
    }
  }
  return null;
}

const cyrillic = /\p{Script=Cyrillic}/u;

describe.each([
  ['reports', wordings.en, wordings.ru],
  ['the command line', cliEn, cliRu],
])('messages in %s', (_, english, russian) => {
  test('are in English, except for the name of the other language', () => {
    const foreign = textsOf(english).filter(([, text]) => cyrillic.test(text));
    expect(foreign.map(([place]) => place)).toEqual(english === cliEn ? ['menu.language'] : []);
  });

  test('are translated into Russian wherever the English is prose', () => {
    const known = new Map(textsOf(english));
    // Text that is identical in both languages is a technical term, a protocol name or a keyword.
    const untranslated = textsOf(russian).filter(([, text]) => /[a-z]{3} [a-z]{2}/i.test(text) && !cyrillic.test(text));
    expect(untranslated.filter(([place, text]) => known.get(place) === text)).toEqual([]);
  });
});
