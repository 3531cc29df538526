import { distance } from 'fastest-levenshtein';
import type { Token } from '../../../../servers/postgres/sql/lexer.js';
import { commandList } from '../commands.js';
import { continuesSql, sqlVerbs, toSet } from '../sql-words.js';

/** The words that a misspelled one is compared with. */
export const commonKeywords = [
  ...toSet(`
  select insert update delete into values from where set conflict nothing returning order group limit exists and not
  null true false interval excluded locked skip count coalesce greatest transaction isolation level serializable
  repeatable committed distinct between having`),
];

export const schemaKeywords = [
  ...toSet(`
  create alter table index primary key unique default references constraint column not null true false
  text integer bigint boolean numeric varchar serial bigserial timestamp timestamptz`),
];

/** Valid words that resemble a common keyword, or stand where a column can. */
const otherWords = toSet(`
  int int2 int4 int8 now cot add mod next test bool date sets groups tables columns indexes keys defaults constraints
  uncommitted exclude internal setof read write work local new old ties user unknown array epoch
  serial2 serial4 serial8 year month day hour minute second precision varying without partition unbounded current range both leading trailing
  xmin xmax cmin cmax ctid tableoid localtime localtimestamp session_user`);

export const commandWords = toSet(commandList.flatMap(({ forms }) => forms).join(' '));

export function isKeyword(token: Token): boolean {
  const { value, kind } = token;
  if (kind !== 'word') return false;
  const isListed = commonKeywords.includes(value) || schemaKeywords.includes(value) || otherWords.has(value);
  return isListed || continuesSql(token) || sqlVerbs.has(value) || value.startsWith('current_');
}

const shortestWithTwoTypos = 7;

/** The candidate that is at most one typo away, or two if it is long. Case and separators do not count. */
export function findIntended(typed: string, candidates: Iterable<string>): string | undefined {
  const word = squeeze(typed);
  return [...candidates]
    .map((candidate) => ({ candidate, typos: countTypos(word, squeeze(candidate)) }))
    .filter(({ candidate, typos }) => typos < word.length && typos <= (candidate.length < shortestWithTwoTypos ? 1 : 2))
    .sort((one, other) => one.typos - other.typos)[0]?.candidate;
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
