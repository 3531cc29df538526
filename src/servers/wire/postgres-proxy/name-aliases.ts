// A client that logged in as `anna` to the database `shop` expects both to exist, as in `GRANT CONNECT ON DATABASE shop`.
// If the proxy mapped these names at login, it must map them in such statements too.

import { someCodeToken } from '../../postgres/sql/code.ts';
import type { Token } from '../../postgres/sql/lexer.ts';
import { createWordFilter } from '../../postgres/sql/phrases.ts';
import { identifier } from '../../postgres/sql/quote.ts';
import { isOperator, isWord, splitStatements } from '../../postgres/sql/split.ts';
import { toTree } from '../../postgres/sql/tree.ts';

const nameKinds = ['database', 'role'] as const;
export type NameKind = (typeof nameKinds)[number];

/** Returns the real name, or null if `name` is not an alias. */
export type AliasLookup = (kind: NameKind, name: string) => string | null;

/** A quick check that lets most statements skip the lexer. */
const mayNameAlias = createWordFilter('database role user group owner owned authorization grant revoke policy');

/** Where the grammar expects an existing object. A rule matches a statement's outline, in which `@` is the name. */
const positions: Readonly<Record<NameKind, readonly RegExp[]>> = {
  database: [
    /^(alter|comment on|(grant|revoke) .* on|alter (role|user) \S+ in) database @/,
    /^create database \S+ (.* )?template @/,
  ],
  role: [
    /^(grant|revoke|alter default privileges) .*\b(to|from|group|granted by|for role|for user) @/,
    /^(grant|revoke|revoke \w+ option for) @ (to|from) /,
    /^(alter|comment on) (role|user|group) @(?! for )/,
    /^(create (role|user|group)|alter group) \S+ (.* )?(role|user|group|admin) @/,
    /^(create|alter) user mapping (if not exists )?for @/,
    /^create (database|tablespace) \S+ (.* )?owner @/,
    /^create schema (if not exists )?(\S+ )?authorization @/,
    /^(create|alter) policy \S+ on .*(?<! rename) to @/,
    /^alter .*(?<! (rename|column|constraint|attribute|set|\.)) owner to @/,
    /^reassign owned by (.* to )?@/,
    /^(alter (database|role|user) .* )?set (local |session )?(role|session authorization) (to )?@$/,
  ],
};

export interface NameClaim {
  readonly kind: NameKind;
  readonly name: string;
  /** A rename counts as creating the new name. */
  readonly action: 'create' | 'drop' | 'drop-if-exists';
}

/** The names that `text` creates or drops, also inside a DO block. */
export function findClaimedNames(text: string): NameClaim[] {
  const claims: NameClaim[] = [];
  if (!mayNameAlias(text)) return claims;
  someCodeToken(text, (tokens, index) => {
    const [verb, object, ...rest] = tokens.slice(index, index + 6);
    if (!isWord(object, 'database', 'role', 'user', 'group')) return false;
    const kind = isWord(object, 'database') ? 'database' : 'role';
    const claim = (action: NameClaim['action'], token: Token | undefined) => {
      if (token) claims.push({ kind, name: token.value, action });
    };
    if (isWord(verb, 'create')) claim('create', rest[0]);
    else if (isWord(verb, 'alter') && isWord(rest[1], 'rename')) claim('create', rest[3]);
    else if (isWord(verb, 'drop') && isWord(rest[0], 'if')) claim('drop-if-exists', rest[2]);
    else if (isWord(verb, 'drop')) claim('drop', rest[0]);
    // Visit every token.
    return false;
  });
  return claims;
}

/** Replaces the aliases that refer to an existing database or role. All other bytes are unchanged. */
export function resolveAliases(text: string, lookUp: AliasLookup, onRewrite: (statement: string) => void): string {
  if (!mayNameAlias(text)) return text;
  let resolved = '';
  let copiedUpTo = 0;
  for (const { tokens, start, end } of splitStatements(text)) {
    if (!isWord(tokens[0], 'create', 'alter', 'grant', 'revoke', 'comment', 'set', 'reassign')) continue;
    for (const token of tokens) {
      const isExpected = (kind: NameKind) => positions[kind].some((rule) => rule.test(outline(tokens, token)));
      const kind = nameKinds.find((candidate) => lookUp(candidate, token.value) && isExpected(candidate));
      const name = kind && lookUp(kind, token.value);
      if (!name) continue;
      // A schema without a name is named after its owner.
      const namesSchema = /^create schema (if not exists )?authorization @/.test(outline(tokens, token));
      const replacedFrom = namesSchema ? tokens[tokens.indexOf(token) - 1] : token;
      const prefix = namesSchema ? `${token.text} AUTHORIZATION ` : '';
      resolved += text.slice(copiedUpTo, replacedFrom?.start) + prefix + identifier(name);
      copiedUpTo = token.end;
    }
    if (copiedUpTo > start) onRewrite(text.slice(start, end));
  }
  return resolved + text.slice(copiedUpTo);
}

/** Leaves out parentheses with their contents, `=`, and the other items of the list that contains `name`. */
function outline(tokens: readonly Token[], name: Token): string {
  const parts = toTree(tokens).flatMap((node) => {
    if (node.children || isOperator(node, '=')) return [];
    if (node === name) return '@';
    return node.kind === 'word' || isOperator(node, ',') || isOperator(node, '.') ? node.value : '_';
  });
  return parts.join(' ').replace(/(\S+ , )*@( , \S+)*/, '@');
}
