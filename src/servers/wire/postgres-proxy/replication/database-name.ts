// The JDBC driver lists no tables of a catalog whose name is not `current_catalog`, and Debezium asks for the name in its
// config. Its snapshot would be empty. Other clients take the name from the server, and so must keep getting the real one.

import { tokensOf } from '../../../postgres/sql/lexer.js';
import { literal } from '../../../postgres/sql/quote.js';
import { isOperator, isWord } from '../../../postgres/sql/split.js';
import { askedDatabaseSetting } from './slot-sql.js';

/** The name that this session must get for its database; null for the real one. */
export function shownDatabaseOf(parameters: ReadonlyMap<string, string>): string | null {
  const isDebezium = parameters.get('application_name')?.startsWith('Debezium ');
  return (isDebezium && parameters.get(askedDatabaseSetting)) || null;
}

export function withDatabaseName(text: string, name: string): string {
  const tokens = [...tokensOf(text)];
  let [replaced, at] = ['', 0];
  for (const [index, token] of tokens.entries()) {
    const isCall = isWord(token, 'current_database') && isOperator(tokens[index + 1], '(');
    const last = isCall ? tokens[index + 2] : isWord(token, 'current_catalog') ? token : undefined;
    if (!last || isOperator(tokens[index - 1], '.')) continue;
    replaced += `${text.slice(at, token.start)}${literal(name)}::name`;
    at = last.end;
  }
  return replaced + text.slice(at);
}
