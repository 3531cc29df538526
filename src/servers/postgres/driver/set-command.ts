import type { SqlValue } from '../../../common/model/sql.ts';
import type { Token } from '../sql/lexer.ts';
import { isOperator, isWord } from '../sql/split.ts';

/** A setting name and value, both in lowercase. */
export interface SettingAssignment {
  readonly name: string;
  /** The items of a list are joined by commas. */
  readonly value: string;
}

const settingOfKeyword = new Map([
  ['schema', 'search_path'],
  ['names', 'client_encoding'],
  ['authorization', 'session_authorization'],
]);

/** Reads a SET, or a RESET as SET ... TO DEFAULT. Null for other statements. */
export function parseSet(tokens: readonly Token[]): SettingAssignment | null {
  if (!isWord(tokens[0], 'set', 'reset')) return null;
  const [name = '', ...values] = tokens
    .slice(1)
    .filter((token) => token.kind !== 'operator' && !isWord(token, 'local', 'session', 'to'))
    .map(({ value }) => value.toLowerCase());
  return { name: settingOfKeyword.get(name) ?? name, value: isWord(tokens[0], 'reset') ? 'default' : values.join(',') };
}

export function setConfigCalls(tokens: readonly Token[], parameters: readonly SqlValue[]): SettingAssignment[] {
  // A statement that is only described has no values yet.
  const resolveArgument = (token: Token | undefined) => {
    const value = token?.kind === 'parameter' ? parameters[Number(token.text.slice(1)) - 1] : token?.value;
    return value?.toLowerCase() ?? 'default';
  };
  return tokens.flatMap((token, index) => {
    if (token.value !== 'set_config') return [];
    const [opening, name, _comma, value] = tokens.slice(index + 1, index + 5);
    return isOperator(opening, '(') ? [{ name: resolveArgument(name), value: resolveArgument(value) }] : [];
  });
}
