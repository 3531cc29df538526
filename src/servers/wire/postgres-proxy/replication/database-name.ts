// Debezium lists tables using the database name from its config, and the JDBC driver returns none unless that name
// equals `current_catalog`, so the snapshot would be empty. Debezium is therefore shown the name that it asked for.
// Other clients read the name from the server, and must keep seeing the real one.

import { tokenize } from '../../../postgres/sql/lexer.ts';
import { literal } from '../../../postgres/sql/quote.ts';
import { isOperator, isWord } from '../../../postgres/sql/split.ts';
import { requestedDatabaseSetting } from './slot-sql.ts';

/** Returns the database name to show to this session, or null to show the real name. */
export function chooseShownDatabase(parameters: ReadonlyMap<string, string>): string | null {
  const isDebezium = parameters.get('application_name')?.startsWith('Debezium ');
  if (!isDebezium) return null;
  return parameters.get(requestedDatabaseSetting) || null;
}

export function withDatabaseName(text: string, name: string): string {
  const tokens = [...tokenize(text)];
  let replaced = '';
  let copiedUpTo = 0;
  for (const [index, token] of tokens.entries()) {
    const isCall = isWord(token, 'current_database') && isOperator(tokens[index + 1], '(');
    const catalogKeyword = isWord(token, 'current_catalog') ? token : undefined;
    const closingParenthesis = tokens[index + 2];
    const lastToken = isCall ? closingParenthesis : catalogKeyword;
    const isQualified = isOperator(tokens[index - 1], '.');
    if (!lastToken || isQualified) continue;
    replaced += `${text.slice(copiedUpTo, token.start)}${literal(name)}::name`;
    copiedUpTo = lastToken.end;
  }
  return replaced + text.slice(copiedUpTo);
}
