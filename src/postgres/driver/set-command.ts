import type { Token } from '../sql/lexer.js';
import { isWord } from '../sql/split.js';

/** Both parts are in lower case. */
export interface Assignment {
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
export function parseSet(tokens: readonly Token[]): Assignment | null {
  if (!isWord(tokens[0], 'set', 'reset')) return null;
  const [name = '', ...values] = tokens
    .slice(1)
    .filter((token) => token.kind !== 'operator' && !isWord(token, 'local', 'session', 'to'))
    .map(({ value }) => value.toLowerCase());
  return { name: settingOfKeyword.get(name) ?? name, value: isWord(tokens[0], 'reset') ? 'default' : values.join(',') };
}
