// Finds the lines that would reach PostgreSQL although they are probably not SQL, such as a misspelled command.
// `runScenario()` returns these warnings, and users store them, so neither the rule nor its English text may change.
// `diagnosis/command-lines.ts` builds on it, and is the place to recognize more.

import type { LocalText } from '../../../common/model/text.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../servers/postgres/sql/split.ts';
import { codeTexts, listForms } from './code-texts.ts';
import { commandList, firstWordOf } from './commands.ts';
import { type InstructionSource, scanNesting } from './split.ts';
import { continuesSql, expectsMore, sqlVerbs } from './sql-words.ts';

export interface UnknownLine {
  readonly line: number;
  readonly why: LocalText;
}

const commonVerbs = ['select', 'insert', 'update', 'delete', 'begin', 'rollback', 'listen', 'unlisten', 'notify'];
const commandWords = [...new Set(commandList.map(firstWordOf))];

export function findUnknownLine(statement: Omit<InstructionSource, 'words' | 'start'>): UnknownLine | null {
  const word = findUnknownWord(statement);
  if (!word) return null;
  const linesBefore = statement.text.slice(0, word.start).split('\n').length - 1;
  const [nearest] = findSimilarNames(word.value, [...commandWords, ...commonVerbs]);
  const why = nearest
    ? codeTexts.misspelled(word.text, listForms(nearest) || nearest.toUpperCase())
    : describeUnknownWord(word);
  return { line: statement.line + linesBefore, why };
}

export function describeUnknownWord({ text }: Token): LocalText {
  return codeTexts.unknownWord(text, commandWords.join(', '));
}

/** A statement needs no semicolon, so an unknown line after one has become a part of it. */
function findUnknownWord({ tokens, text }: Pick<InstructionSource, 'text' | 'tokens'>): Token | undefined {
  return tokens.find((token, index) => {
    const beginsLine = index === 0 || text.slice(tokens[index - 1]?.end, token.start).includes('\n');
    return beginsLine && isUnknownWord(token, tokens);
  });
}

/** Whether the first token of a line can neither start nor continue its statement. */
export function isUnknownWord(token: Token, statement: readonly Token[]): boolean {
  const index = statement.indexOf(token);
  if (sqlVerbs.has(token.value)) return false;
  if (index === 0) return !isOperator(token, '(');
  if (token.kind !== 'word' || continuesSql(token)) return false;
  const before = statement.slice(0, index);
  if (scanNesting(before).isInBrackets || expectsMore(before)) return false;
  return !mayBeAlias(token, statement.slice(index + 1));
}

const maxTypicalAliasLength = 2;

export function mayBeAlias(word: Token, [next, afterNext]: readonly Token[]): boolean {
  if (!next) return word.value.length <= maxTypicalAliasLength;
  if (isWord(next, 'for')) return isWord(afterNext, 'update', 'share', 'no', 'key');
  if (isWord(next, 'offset')) return afterNext !== undefined;
  return continuesSql(next) && !isWord(next, 'into', 'to', 'row', 'no', 'key');
}
