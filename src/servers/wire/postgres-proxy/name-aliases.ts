// A client that logged in as `app` to the database `app` expects both to exist, as in `GRANT CONNECT ON DATABASE app`.
// If the proxy mapped these names at login, it must map them in such statements too.

import type { Token } from '../../postgres/sql/lexer.js';
import { identifier } from '../../postgres/sql/quote.js';
import { isOperator, isWord, splitStatements } from '../../postgres/sql/split.js';

export type NameKind = 'database' | 'role';

/** Returns the real name, or null if `name` is not an alias. */
export type AliasLookup = (kind: NameKind, name: string) => string | null;

/** A quick check that lets most statements skip the lexer. */
const keywords = /\b(?:database|role|user|owner|authorization|grant|revoke|policy)\b/i;

const roleCreation = /\bcreate\s+(?:role|user|group)\s+(?:"([^"]+)"|(\w+))/gi;

/** Finds the roles that `text` creates, also inside a DO block. */
export function findCreatedRoles(text: string): string[] {
  return [...text.matchAll(roleCreation)].map(([, quoted, word = '']) => quoted ?? word.toLowerCase());
}

/** Replaces the aliases that refer to an existing database or role. All other bytes are unchanged. */
export function resolveAliases(text: string, lookUp: AliasLookup): string {
  if (!keywords.test(text)) return text;
  let resolved = '';
  let copiedUpTo = 0;
  for (const { tokens } of splitStatements(text)) {
    if (!isWord(tokens[0], 'create', 'alter', 'grant', 'revoke', 'comment', 'set')) continue;
    for (const [index, token] of tokens.entries()) {
      const kind = classifyName(tokens, index);
      const name = kind && lookUp(kind, token.value);
      if (!name) continue;
      resolved += text.slice(copiedUpTo, token.start) + identifier(name);
      copiedUpTo = token.end;
    }
  }
  return resolved + text.slice(copiedUpTo);
}

function classifyName(tokens: readonly Token[], index: number): NameKind | null {
  if (tokens[index]?.kind !== 'word' && tokens[index]?.kind !== 'identifier') return null;
  const [verb, object] = tokens;
  const listStart = findListStart(tokens, index);
  // CREATE DATABASE allows `OWNER = name`.
  const keyword = isOperator(tokens[listStart - 1], '=') ? tokens[listStart - 2] : tokens[listStart - 1];
  const beforeKeyword = tokens[listStart - 2];

  if (isWord(verb, 'create') && isWord(object, 'database')) {
    if (isWord(keyword, 'template')) return 'database';
    return isWord(keyword, 'owner') ? 'role' : null;
  }
  const changesPrivileges = isWord(verb, 'grant', 'revoke') || isWord(object, 'default');
  if (changesPrivileges) {
    if (isWord(keyword, 'to', 'from')) return 'role';
  } else {
    if (isWord(object, 'policy')) return isWord(keyword, 'to') ? 'role' : null;
    // No other statement takes a list of roles or databases.
    if (listStart !== index) return null;
  }
  if (isWord(beforeKeyword, 'alter', 'on', 'in') && isWord(keyword, 'database')) return 'database';

  const isAfterRoleKeyword = isWord(keyword, 'role', 'user');
  const isStatementTarget = listStart === 2;
  const isAlterRole = isWord(verb, 'alter') && isStatementTarget && isAfterRoleKeyword;
  const isForRole = isWord(beforeKeyword, 'for') && isAfterRoleKeyword;
  const isSetRole = isWord(verb, 'set') && isWord(keyword, 'role');
  const isOwnerTo = isWord(beforeKeyword, 'owner') && isWord(keyword, 'to');
  const isRole = isAlterRole || isForRole || isSetRole || isOwnerTo || isWord(keyword, 'authorization');
  return isRole ? 'role' : null;
}

/** Returns the index of the first name in the comma-separated list that includes the name at `index`. */
function findListStart(tokens: readonly Token[], index: number): number {
  let start = index;
  while (isOperator(tokens[start - 1], ',')) start -= 2;
  return start;
}
