// Scripts and services create their database and its roles. Here all names lead to one database and one user, and the
// server may be the user's own. So such statements are rewritten. This guards against accidents; it is no sandbox.

import { type Token, tokensOf } from '../../postgres/sql/lexer.js';
import { identifier, literal } from '../../postgres/sql/quote.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../../postgres/sql/split.js';
import type { Upstream } from './upstream.js';

type Place = Pick<Upstream, 'database' | 'ownsServer'>;

const nothing = "DO 'BEGIN END'";

/** Spares most statements the lexer. */
const firstWords = /\b(?:create|alter|drop|grant|revoke|reassign|comment\s+on)\b/i;

/** A statement of PL/pgSQL, also as the text of an EXECUTE. */
const changesServer =
  /(?:;|\b(?:begin|then|else|loop|execute(?:\s+format\s*\()?))\s*'*(?:create|alter|drop)\s+(?:role|user|group|database)\s(?!\s*mapping\b)/i;

/** Rewrites the statements of `text` that reach beyond the database, and leaves all other bytes as they are. */
export function confine(text: string, place: Place): string {
  if (!firstWords.test(text)) return text;
  let confined = '';
  let at = 0;
  for (const statement of splitStatements(text)) {
    const replacement = replacementOf(text, statement, place);
    if (replacement === null) continue;
    confined += text.slice(at, statement.start) + replacement;
    at = statement.end;
  }
  return confined + text.slice(at);
}

function replacementOf(text: string, { tokens, start, end }: StatementTokens, place: Place): string | null {
  const [verb, object] = tokens;
  const own = text.slice(start, end);
  const isRole = isWord(object, 'role', 'user', 'group') && !isWord(tokens[2], 'mapping');
  if (isWord(verb, 'alter') && (isRole || isWord(object, 'database'))) {
    const setting = tokens[isWord(tokens[3], 'in') ? 6 : 3];
    const index = setting ? tokens.indexOf(setting) : -1;
    const isDefault = setting && isWord(setting, 'set', 'reset') && !isWord(tokens[index + 1], 'tablespace', 'role');
    return isDefault ? `ALTER DATABASE ${identifier(place.database)} ${text.slice(setting.start, end)}` : nothing;
  }
  if (isWord(verb, 'create') && isRole) {
    return place.ownsServer ? ignoring('duplicate_object OR unique_violation OR undefined_object', own) : nothing;
  }
  if (isWord(verb, 'create', 'alter', 'drop', 'reassign')) {
    if (isRole || isWord(object, 'database', 'tablespace', 'system', 'owned') || changesOwner(tokens)) return nothing;
  }
  if (isWord(verb, 'comment') && isWord(tokens[2], 'database', 'role', 'tablespace')) return nothing;
  if (isWord(verb, 'grant', 'revoke') || (isWord(verb, 'alter') && isWord(object, 'default'))) {
    const on = tokens.findIndex((token) => isWord(token, 'on'));
    const isShared = on < 0 ? !place.ownsServer : isWord(tokens[on + 1], 'database', 'tablespace', 'parameter');
    return isShared ? nothing : ignoring('undefined_object OR unique_violation', own);
  }
  if (isWord(verb, 'create') && isWord(object, 'schema')) {
    const index = tokens.findIndex((token) => isWord(token, 'authorization'));
    const [before, word, role] = [tokens[index - 1], tokens[index], tokens[index + 1]];
    if (!word || !role || isWord(role, 'current_user', 'current_role', 'session_user')) return null;
    const name = isWord(before, 'schema', 'exists') ? role.text : '';
    return text.slice(start, word.start) + name + text.slice(role.end, end);
  }
  return isWord(verb, 'do') && !place.ownsServer && tokens.some(isBodyForServer) ? nothing : null;
}

function isBodyForServer({ kind, value }: Token): boolean {
  if (kind !== 'string' && kind !== 'dollar-string') return false;
  const code = tokensOf(value).filter((token) => token.kind !== 'comment');
  return changesServer.test(code.map(({ text }) => text).join(' '));
}

/** `ALTER ... OWNER TO role`, without another action. */
function changesOwner(tokens: readonly Token[]): boolean {
  if (!isWord(tokens.at(-3), 'owner') || !isWord(tokens.at(-2), 'to')) return false;
  if (tokens.some((token) => isWord(token, 'rename'))) return false;
  return !isWord(tokens[1], 'table') || !tokens.some((token) => isOperator(token, ','));
}

function ignoring(conditions: string, statement: string): string {
  return `DO ${literal(`BEGIN EXECUTE ${literal(statement)}; EXCEPTION WHEN ${conditions} THEN NULL; END`)}`;
}
