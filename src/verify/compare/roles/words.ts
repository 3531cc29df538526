import { isBinary } from '../binary.ts';
import { type Entry, fieldKey, type Leaf } from '../entries.ts';
import { scanTokens, type Token } from '../scan.ts';

/**
 * One word of a value. The checker learns what varies word by word, so that a random word does not hide an amount next
 * to it.
 */
export interface Word {
  readonly entry: Entry;
  readonly leaf: Leaf;
  /** A key for the field and the word's position in it. */
  readonly slot: string;
  readonly tokens: readonly Token[];
}

/** Text with `+` or `=` is excluded, because Base64 may also start with a slash. */
const URL_OR_PATH = /^(https?:\/)?\/[^+=]*$/;
const PATH_SEPARATORS = /([\s/]+)/;
const TEXT_SEPARATORS = /([\s,;"'()<>{}]+)/;

export const wordText = ({ tokens }: Word): string => tokens.map(({ text }) => text).join('');

export function wordsIn(entry: Entry, leaf: Leaf): Word[] {
  const words = tokenizeWords(leaf);
  const field = fieldKey(entry, leaf);
  return words.map((tokens, index) => ({ entry, leaf, slot: `${field} ${index}/${words.length}`, tokens }));
}

export function allWords(entries: readonly Entry[]): Word[] {
  return entries.flatMap((entry) => entry.leaves.flatMap((leaf) => wordsIn(entry, leaf)));
}

function tokenizeWords({ text, type, field }: Leaf): Token[][] {
  if (text === null || text === '') return [];
  if (type === 'word') return [[{ kind: 'text', text }]];
  const tokens = scanTokens(text);
  if (isBinary(text)) return [tokens];
  const isPath = field === 'request' || URL_OR_PATH.test(text);
  const separators = isPath ? PATH_SEPARATORS : TEXT_SEPARATORS;
  const words: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind !== 'text') words.at(-1)?.push(token);
    else {
      for (const [index, piece] of token.text.split(separators).entries()) {
        // The pattern has a capture group, so every second piece is a separator.
        if (index % 2 === 1) words.push([{ kind: 'text', text: piece }], []);
        else if (piece !== '') words.at(-1)?.push({ kind: 'text', text: piece });
      }
    }
  }
  return words.filter(({ length }) => length > 0);
}
