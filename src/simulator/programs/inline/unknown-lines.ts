// Finds the lines that would reach PostgreSQL although they are probably not SQL, such as a misspelled command.

import type { LocalText } from '../../../common/model/text.js';
import { findSimilarNames } from '../../../common/yaml/nearest.js';
import type { Token } from '../../../servers/postgres/sql/lexer.js';
import { isOperator, isWord } from '../../../servers/postgres/sql/split.js';
import { codeTexts, listForms } from './code-texts.js';
import { commandList, firstWordOf } from './commands.js';
import { type InstructionSource, scanNesting } from './split.js';
import { continuesSql, expectsMore, sqlVerbs } from './sql-words.js';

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
    : codeTexts.unknownWord(word.text, commandWords.join(', '));
  return { line: statement.line + linesBefore, why };
}

/** A statement needs no semicolon, so an unknown line after one has become a part of it. */
function findUnknownWord({ tokens, text }: Pick<InstructionSource, 'text' | 'tokens'>): Token | undefined {
  const [first] = tokens;
  if (first && !isOperator(first, '(') && !sqlVerbs.has(first.value)) return first;
  return tokens.find((token, index) => {
    const beginsLine = index > 0 && text.slice(tokens[index - 1]?.end, token.start).includes('\n');
    if (!beginsLine || token.kind !== 'word' || continuesSql(token) || sqlVerbs.has(token.value)) return false;
    const statement = tokens.slice(0, index);
    if (scanNesting(statement).depth > 0 || expectsMore(statement)) return false;
    return !mayBeAlias(token, tokens.slice(index + 1, index + 3));
  });
}

const maxTypicalAliasLength = 2;

function mayBeAlias(word: Token, [next, afterNext]: readonly Token[]): boolean {
  if (!next) return word.value.length <= maxTypicalAliasLength;
  if (isWord(next, 'for')) return isWord(afterNext, 'update', 'share', 'no', 'key');
  if (isWord(next, 'offset')) return afterNext !== undefined;
  return continuesSql(next) && !isWord(next, 'into', 'to', 'row', 'no', 'key');
}
