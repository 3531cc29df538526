// Setup scripts and services often create their own database and roles. The proxy maps all names to one database and
// one user, and the server may belong to the user, so such statements are rewritten and reported. This is enough for
// typical scripts. Anything that it misses is denied by the server, because the run's role lacks the privileges.

import { type Token, tokenize } from '../../postgres/sql/lexer.js';
import { identifier, literal } from '../../postgres/sql/quote.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../../postgres/sql/split.js';
import { needsSuperuser, superuserSetting } from './needs-superuser.js';
import type { Rewrite } from './rewrites.js';
import type { Upstream } from './upstream.js';

type TargetDatabase = Pick<Upstream, 'database' | 'ownsServer'> & {
  readonly role: { readonly superuser: string } | null;
};
type RewriteListener = (rewrite: Rewrite) => void;
type Replacement = readonly [kind: Rewrite['kind'], sql: string];

const noOpSql = "DO 'BEGIN END'";
const skipped: Replacement = ['server', noOpSql];

/** A quick check that lets most statements skip the lexer. */
const firstWords = /\b(?:create|alter|drop|grant|revoke|reassign|comment\s+on)\b/i;
const verbs = ['create', 'alter', 'drop', 'grant', 'revoke', 'reassign', 'comment', 'set', 'reset', 'execute'];

const shownChars = 120;

/** Rewrites the statements in `text` that would have effects outside the database. All other bytes are unchanged. */
export function confineSql(text: string, targetDatabase: TargetDatabase, onRewrite: RewriteListener): string {
  if (!firstWords.test(text) && !(targetDatabase.role && superuserSetting.test(text))) return text;
  return replaceEach(text, splitStatements(text), (statement) =>
    isWord(statement.tokens[0], 'do') && !targetDatabase.ownsServer
      ? confineBlock(text, statement, targetDatabase, onRewrite)
      : reportRewrite(
          rewriteStatement(text, statement, targetDatabase),
          text.slice(statement.start, statement.end),
          onRewrite,
        ),
  );
}

/** Formats the start of a statement as one line for display. */
export function formatStatement(sql: string): string {
  let shown = '';
  let at = 0;
  for (const token of tokenize(sql)) {
    if (token.kind === 'comment') continue;
    shown += (token.start > at ? ' ' : '') + (isString(token) ? "'...'" : token.text);
    at = token.end;
    if (shown.length > shownChars) return `${shown.slice(0, shownChars).trim()}...`;
  }
  return shown.trim();
}

function reportRewrite(replacement: Replacement | null, sql: string, onRewrite: RewriteListener): string | null {
  if (replacement) onRewrite({ kind: replacement[0], statement: formatStatement(sql) });
  return replacement?.[1] ?? null;
}

function replaceEach(
  text: string,
  statements: readonly StatementTokens[],
  replace: (statement: StatementTokens) => string | null,
): string {
  let replaced = '';
  let at = 0;
  for (const statement of statements) {
    const replacement = replace(statement);
    if (replacement === null) continue;
    replaced += text.slice(at, statement.start) + replacement;
    at = statement.end;
  }
  return replaced + text.slice(at);
}

/** Rewrites each statement inside a DO block separately, so that the rest of the block still runs. */
function confineBlock(
  text: string,
  { tokens, start, end }: StatementTokens,
  targetDatabase: TargetDatabase,
  onRewrite: RewriteListener,
): string | null {
  const token = tokens.find((candidate, index) => isString(candidate) && !isWord(tokens[index - 1], 'language'));
  // The lexer does not decode the escapes of E'...'.
  if (!token?.closed || !/^['$]/.test(token.text)) return null;
  const body = token.value;
  const confined = replaceEach(body, splitStatements(body).flatMap(withoutControlWords), (statement) => {
    const statementText = body.slice(statement.start, statement.end);
    if (!isWord(statement.tokens[0], 'execute'))
      return reportRewrite(rewriteStatement(body, statement, targetDatabase), statementText, onRewrite);
    const sql = executedText(statement.tokens);
    return reportRewrite(rewriteExecute(statementText, sql, targetDatabase), sql, onRewrite);
  });
  if (confined === body) return null;
  const tag = token.text.slice(0, token.text.indexOf('$', 1) + 1);
  const quoted = token.kind === 'string' ? literal(confined) : tag + confined + tag;
  return text.slice(start, token.start) + quoted + text.slice(token.end, end);
}

/** In PL/pgSQL, the text between two semicolons may begin with `IF ... THEN` or the like. */
function withoutControlWords({ tokens, end }: StatementTokens): StatementTokens[] {
  const index = tokens.findIndex(
    (token, at) => isWord(token, ...verbs) && (at === 0 || isWord(tokens[at - 1], 'begin', 'then', 'else', 'loop')),
  );
  const first = tokens[index];
  return first ? [{ tokens: tokens.slice(index), start: first.start, end }] : [];
}

/** Approximates the SQL that EXECUTE will run, with `_` for each computed part. */
function executedText(tokens: readonly Token[]): string {
  const strings = tokens.filter(isString).map(({ value }) => value);
  if (isWord(tokens[1], 'format')) return (strings[0] ?? '').replace(/%(?:\d+\$)?[IsL]/g, '_');
  if (!isString(tokens[1])) return '';
  // A computed part, such as a password, may be inside quotes.
  return strings.join('_') + (isString(tokens.at(-1)) ? '' : '_');
}

function rewriteExecute(statementText: string, sql: string, targetDatabase: TargetDatabase): Replacement | null {
  const [statement, second] = splitStatements(sql);
  const [kind] = (statement && !second && rewriteStatement(sql, statement, targetDatabase)) || [];
  if (kind === 'superuser')
    return targetDatabase.role && [kind, asSuperuserBlock(statementText, targetDatabase.role.superuser)];
  if (kind === 'database')
    return /\bcurrent_database\b/i.test(statementText) && /^\s*alter\s+database/i.test(sql) ? null : skipped;
  const isSkipped = kind === 'server' || (kind === 'owner' && /^\s*alter\b/i.test(sql));
  return isSkipped ? [kind, noOpSql] : null;
}

function rewriteStatement(
  text: string,
  { tokens, start, end }: StatementTokens,
  targetDatabase: TargetDatabase,
): Replacement | null {
  const [verb, object] = tokens;
  const statementText = text.slice(start, end);
  const isRole = isWord(object, 'role', 'user', 'group') && !isWord(tokens[2], 'mapping');
  if (isWord(verb, 'alter') && (isRole || isWord(object, 'database'))) {
    const setting = tokens[isWord(tokens[3], 'in') ? 6 : 3];
    const index = setting ? tokens.indexOf(setting) : -1;
    if (!setting || !isWord(setting, 'set', 'reset') || isWord(tokens[index + 1], 'tablespace', 'role')) return skipped;
    const ours = `ALTER DATABASE ${identifier(targetDatabase.database)} ${text.slice(setting.start, end)}`;
    return ['database', asSuperuser(ours, targetDatabase)];
  }
  if (isWord(verb, 'create') && isRole) {
    if (!targetDatabase.ownsServer) return skipped;
    return ['if-possible', ignoreErrors('duplicate_object OR unique_violation OR undefined_object', statementText)];
  }
  if (isWord(verb, 'create', 'alter', 'drop', 'reassign')) {
    if (isRole || isWord(object, 'database', 'tablespace', 'system', 'owned')) return skipped;
    if (changesOwner(tokens)) return ['owner', noOpSql];
  }
  if (isWord(verb, 'comment') && isWord(tokens[2], 'database', 'role', 'tablespace')) return skipped;
  if (isWord(verb, 'grant', 'revoke') || (isWord(verb, 'alter') && isWord(object, 'default'))) {
    const on = tokens.findIndex((token) => isWord(token, 'on'));
    if (on < 0 ? !targetDatabase.ownsServer : isWord(tokens[on + 1], 'database', 'tablespace', 'parameter'))
      return skipped;
    const lenient = ignoreErrors('undefined_object OR unique_violation', statementText);
    // Without FOR ROLE, default privileges are those of the current role.
    const isForCurrentRole = isWord(verb, 'alter') && !tokens.some((token) => isWord(token, 'for'));
    return ['if-possible', isForCurrentRole ? lenient : asSuperuser(lenient, targetDatabase)];
  }
  if (isWord(verb, 'create') && isWord(object, 'schema')) {
    const index = tokens.findIndex((token) => isWord(token, 'authorization'));
    const before = tokens[index - 1];
    const word = tokens[index];
    const role = tokens[index + 1];
    if (!word || !role || isWord(role, 'current_user', 'current_role', 'session_user')) return null;
    const name = isWord(before, 'schema', 'exists') ? role.text : '';
    return ['owner', text.slice(start, word.start) + name + text.slice(role.end, end)];
  }
  return targetDatabase.role && needsSuperuser(tokens)
    ? ['superuser', asSuperuser(statementText, targetDatabase)]
    : null;
}

function isString(token: Token | undefined): boolean {
  return token?.kind === 'string' || token?.kind === 'dollar-string';
}

/** Whether the statement is `ALTER ... OWNER TO role` with no other action. */
function changesOwner(tokens: readonly Token[]): boolean {
  if (!isWord(tokens.at(-3), 'owner') || !isWord(tokens.at(-2), 'to')) return false;
  if (tokens.some((token) => isWord(token, 'rename'))) return false;
  return !isWord(tokens[1], 'table') || !tokens.some((token) => isOperator(token, ','));
}

function ignoreErrors(conditions: string, statement: string): string {
  return `DO ${literal(`BEGIN EXECUTE ${literal(statement)}; EXCEPTION WHEN ${conditions} THEN NULL; END`)}`;
}

function asSuperuser(statement: string, { role }: TargetDatabase): string {
  return role ? `DO ${literal(asSuperuserBlock(`EXECUTE ${literal(statement)}`, role.superuser))}` : statement;
}

/** No error handler is needed: an error aborts the transaction, which also resets the local role. */
function asSuperuserBlock(statement: string, superuser: string): string {
  return `DECLARE inbox_sim_role text := current_setting('role'); BEGIN SET LOCAL ROLE ${superuser}; ${statement}; PERFORM set_config('role', inbox_sim_role, true); END`;
}
