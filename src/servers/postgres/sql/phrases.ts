// Matches phrases against tokens, so that quotes, comments, spacing and case cannot mislead.
//
// A phrase is a list of items, such as `create unlogged? table <name>`. An item is a keyword, an operator, or the kind
// of a token in angle brackets. `a|b` is either, `a?` is optional, and `a*` is any word that starts with `a`.

import { codeTokens, someCodeToken } from './code.ts';
import type { Span, Token } from './lexer.ts';
import { isName } from './names.ts';
import { isOperator } from './split.ts';
import { cacheByText } from './text-cache.ts';
import { listLevels, type SqlNode, toTree } from './tree.ts';

const parsePhrase = cacheByText((phrase) =>
  phrase.split(' ').map((item) => ({ isOptional: item.endsWith('?'), choices: item.replace(/\?$/, '').split('|') })),
);

function fits(token: Token | undefined, previous: Token | undefined, choice: string): boolean {
  if (!token) return false;
  if (choice === '<name>') return isName(token);
  if (token.kind === 'operator') return token.value === choice;
  if (choice === `<${token.kind}>`) return true;
  // A parameter of inline code may be named like a keyword, as in `:limit`.
  if (token.kind !== 'word' || isOperator(previous, ':')) return false;
  return choice.endsWith('*') && choice !== '*' ? token.value.startsWith(choice.slice(0, -1)) : token.value === choice;
}

/** Returns the index after the phrase, or -1 if it does not start at `start`. */
export function matchAt(nodes: readonly SqlNode[], start: number, phrase: string): number {
  let index = start;
  for (const { choices, isOptional } of parsePhrase(phrase)) {
    if (choices.some((choice) => fits(nodes[index], nodes[index - 1], choice))) index++;
    else if (!isOptional) return -1;
  }
  return index;
}

export function startsWith(nodes: readonly SqlNode[], ...phrases: readonly string[]): boolean {
  return phrases.some((phrase) => matchAt(nodes, 0, phrase) >= 0);
}

/** Whether the nodes are exactly one of the phrases. */
export function consistsOf(nodes: readonly SqlNode[], ...phrases: readonly string[]): boolean {
  return phrases.some((phrase) => matchAt(nodes, 0, phrase) === nodes.length);
}

/** Where one of the phrases first starts, or -1. It does not look into the brackets of a tree. */
export function indexOfPhrase(nodes: readonly SqlNode[], ...phrases: readonly string[]): number {
  return nodes.findIndex((_, index) => phrases.some((phrase) => matchAt(nodes, index, phrase) >= 0));
}

/** Whether any code in `text` has one of the phrases, even in a function's body. */
export function hasPhrase(text: string, ...phrases: readonly string[]): boolean {
  return someCodeToken(text, (tokens, index) => phrases.some((phrase) => matchAt(tokens, index, phrase) >= 0));
}

export interface PhraseMatch extends Span {
  readonly nodes: readonly SqlNode[];
  /** The nodes after the phrase, up to the end of the brackets around it. */
  listFollowing(): readonly SqlNode[];
}

/** The matches at any depth, in the order of the text. The item `(` matches a whole pair of parentheses. */
export function findPhrases(text: string, ...phrases: readonly string[]): PhraseMatch[] {
  const matches: PhraseMatch[] = [];
  for (const level of listLevels(toTree(codeTokens(text)))) {
    let matchedUpTo = 0;
    for (const [index, { start }] of level.entries()) {
      const next = phrases.map((phrase) => matchAt(level, index, phrase)).find((end) => end > index);
      if (next === undefined || index < matchedUpTo) continue;
      const nodes = level.slice(index, next);
      matches.push({ start, end: nodes.at(-1)?.end ?? start, nodes, listFollowing: () => level.slice(next) });
      matchedUpTo = next;
    }
  }
  return matches.sort((one, other) => one.start - other.start);
}

/**
 * Returns a quick test of whether a text has one of the words anywhere, even in a string or a comment. Use it where a
 * false match only costs time. `words` are separated by spaces, and `*` stands for the rest of a word.
 */
export function createWordFilter(words: string): (text: string) => boolean {
  const choices = words
    .trim()
    .split(/\s+/)
    .map((word) => `\\b${word}\\b`.replaceAll(/\\b\*|\*\\b/g, '').replaceAll('*', '\\w*'));
  const pattern = new RegExp(choices.join('|'), 'i');
  return (text) => pattern.test(text);
}
