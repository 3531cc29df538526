// Splits code into instructions. An instruction ends at a semicolon, or when the next line starts a new one.

import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.js';

export interface Line {
  /** The 1-based line on which the instruction starts. */
  readonly number: number;
  readonly text: string;
  /** The tokens of `text`, without comments. */
  readonly tokens: readonly Token[];
  /** The normalized text: lowercase, with single spaces, and without a trailing colon or `then`. */
  readonly words: string;
}

const keywords = ['if', 'else', 'end', 'for', 'on', 'send', 'respond', 'commit', 'begin', 'rollback'];
const queries = ['select', 'insert', 'update', 'delete', 'merge'];
const otherVerbs = ['with', 'lock', 'savepoint', 'release', 'start', 'call', 'create', 'alter', 'drop', 'truncate'];

export function splitInstructions(text: string): Line[] {
  const all = tokenize(text).filter(({ kind }) => kind !== 'comment');
  const groups: Token[][] = [];
  let current: Token[] = [];
  for (const [at, token] of all.entries()) {
    const last = current.at(-1);
    const beginsLine = last !== undefined && text.slice(last.end, token.start).includes('\n');
    if (token.text === ';' || (beginsLine && startsInstruction(current, token, all[at + 1]))) {
      groups.push(current);
      current = [];
    }
    if (token.text !== ';') current.push(token);
  }
  return [...groups, current].flatMap((group) => {
    const first = group[0];
    const last = group.at(-1);
    if (!first || !last) return [];
    const own = text.slice(first.start, last.end);
    const words = group.map(({ value }) => value).join(' ');
    return {
      number: text.slice(0, first.start).split('\n').length,
      text: own,
      tokens: tokenize(own).filter(({ kind }) => kind !== 'comment'),
      words: words.replace(/ (?::|then)$/, ''),
    };
  });
}

/** Whether the token belongs to a DO block, as opposed to DO NOTHING, DO UPDATE or the next instruction. */
function continuesDo({ kind, value }: Token): boolean {
  return kind === 'dollar-string' || kind === 'string' || value === 'language';
}

/** Whether a statement cannot end with this token. */
function continuesExpression(token: Token | undefined): boolean {
  if (token?.kind === 'operator') return ![')', ']', '*'].includes(token.value);
  return token?.kind === 'word' && ['select', 'set', 'where', 'and', 'or', 'by', 'returning'].includes(token.value);
}

/** Whether `token`, the first token on its line, starts a new instruction. */
function startsInstruction(before: readonly Token[], token: Token, next: Token | undefined): boolean {
  let depth = 0;
  let cases = 0;
  const outside: string[] = [];
  for (const { kind, value } of before) {
    if (kind === 'operator') depth += Number(value === '(') - Number(value === ')');
    if (kind === 'word') cases += Number(value === 'case') - Number(value === 'end');
    if (kind === 'word' && depth === 0) outside.push(value);
  }
  const verb = outside[0] ?? '';
  const word = token.kind === 'word' ? token.value : '';
  if (verb === 'do') return !continuesDo(token);
  if (![...queries, ...otherVerbs].includes(verb)) return true;
  // `respond` is also a valid name, such as a column on a line of its own.
  if (word === 'respond' && (depth > 0 || continuesExpression(before.at(-1)))) return false;
  // An unclosed parenthesis must not swallow the COMMIT, or the error would point at a correct line.
  if (depth > 0) return ['commit', 'begin', 'send'].includes(word);
  if (word === 'on') return ['duplicate', 'bad', 'any', 'error'].includes(next?.value ?? '');
  if (word === 'do') return next !== undefined && continuesDo(next);
  if (word === 'for') return next?.value === 'each';
  if (word === 'else' || word === 'end') return cases <= 0;
  if (!queries.includes(word)) return [...keywords, ...otherVerbs].includes(word);
  if (!['with', 'create', ...queries].includes(verb)) return true;
  const main = outside.findLast((word) => queries.includes(word) || word === 'values');
  if (['do', 'then', 'for', 'union', 'all', 'except', 'intersect'].includes(before.at(-1)?.value ?? '')) return false;
  return main !== undefined && !(main === 'insert' && word === 'select');
}
