// Splits code into instructions. An instruction ends at a semicolon, or when the next line starts a new one.

import { assertDefined } from '../../../common/base/assert.ts';
import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../servers/postgres/sql/split.ts';
import { endsInBrackets, toTree } from '../../../servers/postgres/sql/tree.ts';
import { hasCommandForm, reservedWords } from './commands.ts';
import { continuesSql, expectsMore, isNamePrefix } from './sql-words.ts';

/** The source of one statement or command, which may span several lines. */
export interface InstructionSource {
  /** The 1-based line on which the instruction starts. */
  readonly line: number;
  /** The offset of `text` in the code. */
  readonly start: number;
  readonly text: string;
  /** The tokens of `text`, without comments. */
  readonly tokens: readonly Token[];
  /** The normalized text: lowercase, with single spaces, and without a trailing colon or `then`. */
  readonly words: string;
}

const keywords = [...reservedWords, 'begin', 'rollback'];
const queries = ['select', 'insert', 'update', 'delete', 'merge'];
const otherVerbs = ['with', 'lock', 'savepoint', 'release', 'start', 'call', 'create', 'alter', 'drop', 'truncate'];
/** A query verb after one of these continues the statement, as in DO UPDATE, FOR UPDATE or UNION SELECT. */
const wordsBeforeNestedQuery = ['do', 'then', 'for', 'union', 'all', 'except', 'intersect'];

/** Of all words that start an instruction, only these cannot also be a name. */
const sqlReservedWords = ['else', 'end', 'for', 'on', 'select', 'with', 'create', 'do'];
/** These can follow a name, but not the first word of an instruction. */
const wordsAfterName = /^(?:[^\w;:("'$-].*|::|->>?|as|is|in|and|or|between|like|from|where|then|asc|desc)$/;

const trailingColonOrThen = / (?::|then)$/;

export function splitInstructions(text: string): InstructionSource[] {
  const tokens = tokenize(text).filter(({ kind }) => kind !== 'comment');
  const groups: Token[][] = [];
  let current: Token[] = [];
  for (const [index, token] of tokens.entries()) {
    const last = current.at(-1);
    const beginsLine = last !== undefined && text.slice(last.end, token.start).includes('\n');
    if (
      token.text === ';' ||
      (beginsLine &&
        (startsInstruction(current, token, tokens.slice(index + 1, index + 3)) ||
          startsCommand(current, tokens, index, text)))
    ) {
      groups.push(current);
      current = [];
    }
    if (token.text !== ';') current.push(token);
  }
  return [...groups, current].flatMap((group) => {
    const first = group[0];
    const last = group.at(-1);
    if (!first || !last) return [];
    const instructionText = text.slice(first.start, last.end);
    const words = group.map(({ value }) => value).join(' ');
    return {
      line: text.slice(0, first.start).split('\n').length,
      start: first.start,
      text: instructionText,
      tokens: tokenize(instructionText).filter(({ kind }) => kind !== 'comment'),
      words: words.replace(trailingColonOrThen, ''),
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
  return isWord(token, 'select', 'set', 'from', 'join', 'into', 'where', 'and', 'or', 'by', 'returning');
}

/** Returns the nesting at the end of `tokens`, and their words outside brackets. */
export function scanNesting(tokens: readonly Token[]) {
  const listWords = (nodes: readonly Token[]) =>
    nodes.flatMap(({ kind, value }, index) => (kind === 'word' && !isNamePrefix(nodes[index - 1]) ? value : []));
  const words = listWords(tokens);
  const count = (wanted: string) => words.filter((word) => word === wanted).length;
  return {
    isInBrackets: endsInBrackets(tokens),
    openCases: count('case') - count('end'),
    topLevelWords: listWords(toTree(tokens)),
  };
}

/** Whether an UPDATE, or a SEARCH or CYCLE clause, still lacks its SET. */
function awaitsSetClause(words: readonly string[]): boolean {
  const index = words.findLastIndex((word) => ['update', 'search', 'cycle', 'set'].includes(word));
  return index >= 0 && words[index] !== 'set' && !['for', 'key'].includes(words[index - 1] ?? '');
}

/** Whether a JOIN, or the USING of a MERGE, still lacks its ON. */
function awaitsJoinCondition(words: readonly string[]): boolean {
  let openJoins = 0;
  for (const word of words) {
    if (word === 'join' || (word === 'using' && openJoins === 0 && words.includes('merge'))) openJoins++;
    else if (word === 'cross' || word === 'natural') openJoins--;
    else if ((word === 'on' || word === 'using') && openJoins > 0) openJoins--;
  }
  return openJoins > 0;
}

/** Whether a word such as `send` or `release` is a column, a table or an alias that the statement above needs. */
function isName(statement: readonly Token[], word: string, next: Token | undefined): boolean {
  if (sqlReservedWords.includes(word)) return false;
  if (isOperator(next, '.')) return true;
  if (!expectsMore(statement)) return false;
  // A stray comma must not swallow the next command, or the error would point at a correct line.
  if (word === 'respond' || otherVerbs.includes(word)) return continuesExpression(statement.at(-1));
  return (
    next !== undefined && wordsAfterName.test(next.text.toLowerCase()) && !(word === 'delete' && isWord(next, 'from'))
  );
}

/** Whether WITH belongs to the statement above: to its type, function or FETCH clause, or to an INSERT without a source. */
function continuesWith(words: readonly string[], [next, afterNext]: readonly Token[]): boolean {
  if (isWord(next, 'ordinality')) return true;
  if (isWord(next, 'time', 'ties')) return !isWord(afterNext, 'as') && !isOperator(afterNext, '(');
  return words.findLast((word) => [...queries, 'values', 'table'].includes(word)) === 'insert';
}

/** Whether `token`, the first token on its line, starts a new instruction. */
function startsInstruction(precedingTokens: readonly Token[], token: Token, following: readonly Token[]): boolean {
  const [next] = following;
  const { isInBrackets, openCases, topLevelWords } = scanNesting(precedingTokens);
  const verb = topLevelWords[0] ?? '';
  const word = token.kind === 'word' ? token.value : '';
  if (verb === 'do') return !continuesDo(token);
  if (verb === 'notify') return !isOperator(precedingTokens.at(-1), ',') && !isOperator(token, ',');
  if (![...queries, ...otherVerbs].includes(verb)) return true;
  if (isName(precedingTokens, word, next)) return false;
  // An unclosed parenthesis must not swallow the COMMIT, or the error would point at a correct line.
  if (isInBrackets) return ['commit', 'begin', 'send'].includes(word);
  if (word === 'on') return isWord(next, 'duplicate', 'bad', 'any', 'error') && !awaitsJoinCondition(topLevelWords);
  if (word === 'with') return !continuesWith(topLevelWords, following);
  if (word === 'do') return next !== undefined && continuesDo(next);
  if (word === 'set')
    return !['alter', 'create'].includes(verb) && !awaitsSetClause(topLevelWords) && !expectsMore(precedingTokens);
  if (word === 'for') return next?.value === 'each';
  if (word === 'else' || word === 'end') return openCases <= 0;
  if (!queries.includes(word)) return [...keywords, ...otherVerbs].includes(word);
  if (!['with', 'create', ...queries].includes(verb)) return true;
  if (wordsBeforeNestedQuery.includes(precedingTokens.at(-1)?.value ?? '')) return false;
  const lastQueryWord = topLevelWords.findLast(
    (topLevelWord) => queries.includes(topLevelWord) || topLevelWord === 'values',
  );
  const isInsertSelect = lastQueryWord === 'insert' && word === 'select';
  return lastQueryWord !== undefined && !isInsertSelect;
}

/** Returns the tokens from `start` to the end of their line, or to a semicolon. */
function readLine(tokens: readonly Token[], start: number, text: string): Token[] {
  const line: Token[] = [];
  for (let index = start; index < tokens.length; index++) {
    const token = assertDefined(tokens[index], 'token');
    if (token.text === ';' || text.slice(line.at(-1)?.end ?? token.start, token.start).includes('\n')) break;
    line.push(token);
  }
  return line;
}

/** Whether the line at `start` is a command such as `fail`, and not a column, a table or an alias with that name. */
function startsCommand(statement: readonly Token[], tokens: readonly Token[], start: number, text: string): boolean {
  const line = readLine(tokens, start, text);
  const textOf = (lineTokens: readonly Token[]) => text.slice(lineTokens[0]?.start, lineTokens.at(-1)?.end);
  if (!hasCommandForm(textOf(line))) return false;
  const { isInBrackets, openCases } = scanNesting(statement);
  if (isInBrackets || openCases > 0 || expectsMore(statement)) return false;
  const [next, ...following] = tokens.slice(start + line.length, start + line.length + 3);
  if (!next || next.text === ';' || startsInstruction(statement, next, following)) return true;
  if (hasCommandForm(textOf(readLine(tokens, start + line.length, text)))) return true;
  // The first word is an alias if more SQL follows it.
  return !continuesSql(line[1] ?? next);
}
