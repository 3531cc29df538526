// Explains errors caused by a `:name` parameter that has no value, or stands where PostgreSQL accepts none.
// It needs the position of PostgreSQL's error: `':amount seconds'` is a valid text, but not a valid interval.

import type { LocalText } from '../../../../common/model/text.ts';
import { tokenize } from '../../../../servers/postgres/sql/lexer.ts';
import { placeholderPattern } from '../code.ts';
import { parameterTexts } from './parameter-texts.ts';

const commandsWithoutParameters = /^(?:do|lock|release|rollback|savepoint|set|truncate)$/;

export interface FailedStatement {
  /** The statement in the student's code, with its `:name` parameters. */
  readonly sourceText: string;
  /** The text that PostgreSQL received, with `$1` in place of each parameter that has a value. */
  readonly sentText: string;
  /** Where PostgreSQL located the error in `sentText`. */
  readonly offset: number;
  readonly message: string;
}

/** Returns null if no parameter caused the error. `fields` are the names that the code can use. */
export function explainParameterError(statement: FailedStatement, fields: readonly string[]): LocalText | null {
  const { sourceText, sentText, offset, message } = statement;
  const tokens = tokenize(sentText);
  const command = tokens[0]?.value ?? '';
  const token = tokens.find(({ end }) => offset < end);
  const knownParameters = fields.map((field) => `:${field}`);
  const placeholderIndex = [...sentText.matchAll(placeholderPattern)].findIndex((match) => match.index === offset);
  const name = parameterAt(sourceText.match(placeholderPattern)?.[placeholderIndex] ?? '', 0);
  if (token?.kind === 'string' || token?.kind === 'dollar-string' || token?.kind === 'identifier') {
    if (name && command === 'do') return parameterTexts.inDo(name);
    const quotedParameter =
      offset === token.start &&
      token.text.match(placeholderPattern)?.find((placeholder) => knownParameters.includes(placeholder));
    return quotedParameter ? parameterTexts.quoted(quotedParameter, quotedParameter.slice(1)) : null;
  }
  if (!name) return null;
  if (token?.kind !== 'parameter') return explainMissingValue(name, knownParameters);
  if (commandsWithoutParameters.test(command)) return parameterTexts.inCommand(name, command.toUpperCase());
  return message.startsWith('syntax error') ? parameterTexts.misplaced(name) : null;
}

/** Returns null unless the schema has a parameter at `offset`, where PostgreSQL located an error. */
export function explainParameterInSchema(sql: string, offset: number): LocalText | null {
  const name = parameterAt(sql, offset);
  return name ? parameterTexts.inDefinition(name) : null;
}

function parameterAt(text: string, offset: number): string | undefined {
  return /^:\w+/.exec(text.slice(offset))?.[0];
}

function explainMissingValue(name: string, knownParameters: readonly string[]): LocalText {
  // Other records may have a field that this one lacks.
  const otherParameters = knownParameters.filter((knownName) => knownName !== name).join(', ');
  return otherParameters ? parameterTexts.unknown(name, otherParameters) : parameterTexts.noFields(name);
}
