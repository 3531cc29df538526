import { beforeAll, describe, expect, test } from 'vitest';
import type { Language } from '../../../../src/common/model/text.ts';
import {
  findCatalogLanguage,
  listValueTexts,
  type MessageText,
  readExportedTexts,
  readSourceTexts,
  sourceFiles,
} from './message-texts.ts';

const cyrillic = /\p{Script=Cyrillic}/u;
const twoWords = /[a-z]{3} [a-z]{2}/i;
const threeWords = /[a-z]{2,},? [a-z]+,? [a-z]{2}/i;
const quotedCode = /^"[^"]*"$/;

/** A text that is both written and exported is listed once, under the file to edit. */
async function readAllTexts(): Promise<MessageText[]> {
  const written = (await Promise.all(sourceFiles.map(readSourceTexts))).flat();
  const exported = (await Promise.all(sourceFiles.map(readExportedTexts))).flat();
  const known = new Set(written.map(({ language, text }) => language + text));
  return [...written, ...exported.filter(({ language, text }) => !known.has(language + text))];
}

/** The terms that the glossary and `explain` define: the `name` and `forms` of each entry that has a `text`. */
function listDefinedTerms(texts: readonly MessageText[]): Set<string> {
  const places = new Set(texts.map(({ place }) => place));
  const termKey = /\.(?:name|forms)$/;
  const terms = texts.filter(({ place }) => termKey.test(place) && places.has(place.replace(termKey, '.text')));
  return new Set(terms.map(({ text }) => text));
}

describe('messages', () => {
  let texts: MessageText[];
  const textsIn = (wanted: Language) => texts.filter(({ language }) => language === wanted);

  beforeAll(async () => {
    texts = await readAllTexts();
  });

  test.each(['en', 'ru'] as const)('in %s are found both in catalogs and inline', (language) => {
    const catalogLanguages = new Set(textsIn(language).map(({ place }) => findCatalogLanguage(place)));
    expect(catalogLanguages).toEqual(new Set([language, undefined]));
  });

  test('are in English, except for the name of the other language', () => {
    const foreign = textsIn('en').filter(({ text }) => cyrillic.test(text));
    expect(foreign.map(({ place }) => place)).toEqual(['course/messages/menu.en.ts:menu.language']);
  });

  test('are translated into Russian wherever the English is prose', () => {
    const english = new Set(textsIn('en').map(({ text }) => text));
    const terms = listDefinedTerms(textsIn('ru'));
    const latin = textsIn('ru').filter(
      ({ text }) => !cyrillic.test(text) && !terms.has(text) && !quotedCode.test(text),
    );
    // Two words may be a technical term that the translator chose, unless they repeat the English.
    expect(latin.filter(({ text }) => threeWords.test(text) || (twoWords.test(text) && english.has(text)))).toEqual([]);
  });

  // The stored output is in English.
  test.each([
    ['en', /^ru$|^\..*\/ru\//],
    ['ru', /^en$|^\..*\/(?:en|stored)\//],
  ] as const)('in %s neither select nor import the other language', (language, otherLanguage) => {
    expect(textsIn(language).filter(({ text }) => otherLanguage.test(text))).toEqual([]);
  });
});

describe('the message reader', () => {
  test('finds the text in every branch and callback of a function', () => {
    const message = (names: string[]) => (names.length === 0 ? 'nobody' : names.map((name) => `dear ${name}`));
    expect(listValueTexts({ message }, 'file:', 'en')).toEqual([
      { language: 'en', place: 'file:message', text: 'nobody' },
      { language: 'en', place: 'file:message', text: 'dear {}' },
    ]);
  });

  test.each([
    ['a bound function', String.bind(null)],
    ['a map', new Map([['key', 'text']])],
  ])('fails with the name of a message that is %s', (_, message) => {
    expect(() => listValueTexts({ group: { message } }, 'file:', 'en')).toThrow('file:group.message');
  });
});
