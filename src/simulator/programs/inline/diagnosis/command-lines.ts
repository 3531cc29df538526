// Finds the lines that are neither a command nor SQL, including those that the statement above has swallowed.

import { findIntended } from '../../../../common/yaml/intended-word.ts';
import type { Token } from '../../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../../servers/postgres/sql/split.ts';
import { reservedWords } from '../commands.ts';
import { scanNesting } from '../split.ts';
import { continuesSql, expectsMore } from '../sql-words.ts';
import { describeUnknownWord, isUnknownWord, mayBeAlias } from '../unknown-lines.ts';
import { guessCommand, texts } from './command-forms.ts';
import { type Finding, type Source, type Statement, spanOf, spanOfMatch } from './source.ts';
import { commonKeywords, isKeyword } from './vocabulary.ts';

const prose = {
  en: 'this line is neither a command nor SQL; commands are in English, and a comment starts with --',
  ru: 'эта строка — не команда и не SQL; команды пишутся по-английски, а комментарий начинается с --',
};
/** These start with an SQL verb, but are not SQL. */
const falseSqlPattern =
  /^(?:(?:begin|rollback|start) *(?:[:({.]|try|insert|select|update)|start$|do nothing$|import (?!foreign))/i;
const sqlCommitPattern = /^commit(?:$| +(?:work$|transaction$|and (?:no )?chain|prepared))/i;
/** These start with a word that could continue a statement. */
const falseContinuationPattern =
  /^(?:except(?: (?!select|all|distinct|values|table)\w.*)?:|continue$|skip$|offset commit|for(?! (?:update|share|no|key|read)\b) |on (?!conflict)\w+(?: \w+)?:?$)/i;

export function* findWrongCommands(source: Source): Iterable<Finding> {
  for (const statement of source.statements) {
    if (statement.command) continue;
    for (const [index, token] of statement.tokens.entries()) {
      if (index > 0 && !source.beginsLine(token)) continue;
      const { end } = source.restOfLine(token.start);
      const at = spanOf(statement.tokens.slice(index).filter(({ start }) => start < end));
      const line = source.slice(at);
      if (index === 0 ? startsSql(token, line) : continuesStatement(statement, index, line, source)) continue;
      const precedesElse = line === '}' && /^\s*else\b/i.test(source.masked.slice(end));
      const guess = precedesElse ? { cause: texts.braces, fix: '' } : guessCommand(line, source);
      const rest = statement.tokens.slice(index + 1);
      const isCall = isOperator(rest[0], '.') || isOperator(rest[0], '(');
      const isAlias = index > 0 && !isCall && mayBeAlias(token, rest);
      const isClause = index > 0 && findIntended(token.value, commonKeywords) !== undefined;
      if (guess && !(isClause && !guess.fix)) {
        const keepsRest = guess.fix?.endsWith(line.slice(token.text.length)) && !guess.fix.startsWith(token.text);
        yield { ...guess, at: keepsRest ? token : at, replaces: at };
      } else if (!isAlias && !isClause && !reservedWords.includes(token.value)) yield describeUnknown(token);
    }
  }
}

/** A command after a complete statement, on the same line. */
export function* findJoinedCommands({ masked }: Source): Iterable<Finding> {
  for (const match of masked.matchAll(
    /(?<=(?:\)|:\w+|\bnothing) +)(?:commit(?: offset)?|if (?:no )?row|for each row)(?=[;:]? *$)/gim,
  )) {
    const line = masked.slice(0, match.index).split('\n').at(-1) ?? '';
    if (!/\btrigger\b/i.test(line)) yield { at: spanOfMatch(match), cause: texts.ownLine(match[0]) };
  }
}

function describeUnknown(token: Token): Finding {
  return { at: token, cause: /^[а-яё]/i.test(token.text) ? prose : describeUnknownWord(token) };
}

function startsSql(token: Token, line: string): boolean {
  if (reservedWords.includes(token.value)) return sqlCommitPattern.test(line);
  return !isUnknownWord(token, [token]) && !falseSqlPattern.test(line);
}

function continuesStatement({ tokens }: Statement, index: number, line: string, source: Source): boolean {
  const before = tokens.slice(0, index);
  const [token, next] = tokens.slice(index);
  const { isInBrackets, openCases, topLevelWords } = scanNesting(before);
  if (!token || isInBrackets || openCases > 0 || expectsMore(before) || isWord(tokens[0], 'create', 'alter', 'do'))
    return true;
  if (falseContinuationPattern.test(line)) return token.value === 'on' && topLevelWords.includes('join');
  if (token.kind !== 'word') return token.kind !== 'other';
  if (token.value === 'next' || (token.value === 'int' && next)) return false;
  const isUsedAsName = source.tokens.some(
    (other, position) => other.value === token.value && source.tokens[position - 1]?.text === ':',
  );
  const isColumn = source.schema.words.has(token.value) && next?.text === '=';
  const isAlias = line === token.text && next !== undefined && continuesSql(next);
  return isKeyword(token) || isColumn || isAlias || (isUsedAsName && next?.text !== '=');
}
