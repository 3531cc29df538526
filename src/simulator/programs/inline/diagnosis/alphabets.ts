// Words that were typed, in part or in full, with a Russian keyboard layout.

import { toLatin } from '../../../../common/yaml/look-alike.ts';
import { type Finding, type Source, spanOfMatch } from './source.ts';
import { commandWords, isKeyword } from './vocabulary.ts';

const russianKeys = 'йцукенгшщзфывапролдячсмить';
const latinKeys = 'qwertyuiopasdfghjklzxcvbnm';
const cyrillic = /\p{Script=Cyrillic}/gu;
const mixed = /[a-z]\p{Script=Cyrillic}|\p{Script=Cyrillic}[a-z]/iu;

const texts = {
  letters: (word: string, letters: readonly string[]) => ({
    en: `"${word}" has the Cyrillic ${letters.length > 1 ? 'letters' : 'letter'} "${letters.join('", "')}"; retype the word in Latin letters`,
    ru: `в слове «${word}» ${letters.length > 1 ? 'русские буквы' : 'русская буква'} «${letters.join('», «')}»; наберите его латиницей`,
  }),
  layout: (word: string, meant: string) => ({
    en: `"${word}" is "${meant}" typed with the Russian keyboard layout`,
    ru: `«${word}» — это «${meant}» в русской раскладке`,
  }),
};

export function* findCyrillicLetters(source: Source): Iterable<Finding> {
  const { schema, context, tokens, parameters } = source;
  for (const token of tokens) {
    if (token.text.search(cyrillic) < 0 || schema.words.has(token.value) || context.fields.includes(token.value))
      continue;
    const isKnown = (word: string) => {
      const value = word.toLowerCase();
      const isName = schema.words.has(value) || parameters.includes(value.replace(/^:/, ''));
      return value.length > 1 && (isName || commandWords.has(value) || isKeyword({ ...token, value }));
    };
    for (const match of token.text.matchAll(/(?<!\\)[\p{L}\w]+/gu)) {
      const [word] = match;
      const letters = [...new Set(word.match(cyrillic))];
      const at = spanOfMatch(match, token.start);
      const latin = toLatin(word);
      const retyped = retype(word);
      if (letters.length === 0) continue;
      if (latin.search(cyrillic) < 0 && (mixed.test(word) || (token.kind === 'word' && isKnown(latin))))
        yield { at, cause: texts.letters(word, letters), fix: latin, mayRun: !isKnown(latin) };
      else if (token.kind === 'word' && retyped !== word.toLowerCase() && isKnown(retyped))
        yield { at, cause: texts.layout(word, retyped), fix: retyped };
    }
  }
}

function retype(word: string): string {
  const lowercase = word.replace(/^Ж/, ':').toLowerCase();
  return lowercase.replace(cyrillic, (letter) => latinKeys[russianKeys.indexOf(letter)] ?? letter);
}
