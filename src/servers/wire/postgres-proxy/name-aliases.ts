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
  let at = 0;
  for (const { tokens } of splitStatements(text)) {
    if (!isWord(tokens[0], 'create', 'alter', 'grant', 'revoke', 'comment', 'set')) continue;
    for (const [index, token] of tokens.entries()) {
      const kind = classifyName(tokens, index);
      const name = kind && lookUp(kind, token.value);
      if (!name) continue;
      resolved += text.slice(at, token.start) + identifier(name);
      at = token.end;
    }
  }
  return resolved + text.slice(at);
}

function classifyName(tokens: readonly Token[], index: number): NameKind | null {
  if (tokens[index]?.kind !== 'word' && tokens[index]?.kind !== 'identifier') return null;
  const [verb, object] = tokens;
  let first = index;
  while (isOperator(tokens[first - 1], ',')) first -= 2;
  const previous = tokens[first - (isOperator(tokens[first - 1], '=') ? 2 : 1)];
  const follows = (before: readonly string[], ...words: readonly string[]) =>
    isWord(tokens[first - 2], ...before) && isWord(previous, ...words);
  if (isWord(verb, 'create') && isWord(object, 'database')) {
    if (isWord(previous, 'template')) return 'database';
    return isWord(previous, 'owner') ? 'role' : null;
  }
  if (isWord(verb, 'grant', 'revoke') || isWord(object, 'default')) {
    if (isWord(previous, 'to', 'from')) return 'role';
  } else if (isWord(object, 'policy')) return isWord(previous, 'to') ? 'role' : null;
  else if (first !== index) return null;
  if (follows(['alter', 'on', 'in'], 'database')) return 'database';
  const isAlterRole = first === 2 && follows(['alter'], 'role', 'user');
  const isSetRole = isWord(verb, 'set') && isWord(previous, 'role');
  const isOwner = follows(['owner'], 'to') || isWord(previous, 'authorization');
  return isAlterRole || isSetRole || isOwner || follows(['for'], 'role', 'user') ? 'role' : null;
}
