import { distance } from 'fastest-levenshtein';
import { findSimilarNames } from './nearest.ts';

const shortestWithTwoTypos = 7;

/** The candidate that is at most one typo away, or two if it is long. Case and separators do not count. */
export function findIntended(typed: string, candidates: Iterable<string>): string | undefined {
  const word = squeeze(typed);
  return [...candidates]
    .map((candidate) => ({ candidate, typos: countTypos(word, squeeze(candidate)) }))
    .filter(({ candidate, typos }) => typos < word.length && typos <= (candidate.length < shortestWithTwoTypos ? 1 : 2))
    .sort((one, other) => one.typos - other.typos)[0]?.candidate;
}

/** Like `findIntended`, but only if no other candidate is as likely. `worker-3` is not a typo of `worker-2`. */
export function findClearlyIntended(typed: string, candidates: readonly string[]): string | undefined {
  const withoutDigits = (word: string) => word.replace(/\d/g, '');
  const matches = findSimilarNames(typed, candidates).filter((candidate) => findIntended(typed, [candidate]));
  const [match] = matches;
  return match && matches.length === 1 && withoutDigits(match) !== withoutDigits(typed) ? match : undefined;
}

function squeeze(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\d]/gu, '');
}

/** Two swapped neighbors are one typo. */
function countTypos(typed: string, word: string): number {
  const index = typed.split('').findIndex((letter, position) => letter !== word[position]);
  const swapped = typed.slice(0, index) + typed.charAt(index + 1) + typed.charAt(index) + typed.slice(index + 2);
  return index >= 0 && swapped === word ? 1 : distance(typed, word);
}
