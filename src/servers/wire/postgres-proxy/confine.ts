// Setup scripts and services often create their own database and roles. The proxy maps all names to one database and
// one user, and the server may belong to the user, so such statements are rewritten and reported. This is enough for
// typical scripts. Anything that it misses is denied by the server, because the run's role lacks the privileges.

import { codeTokens } from '../../postgres/sql/code.ts';
import { type Token, tokenize } from '../../postgres/sql/lexer.ts';
import { createWordFilter, startsWith } from '../../postgres/sql/phrases.ts';
import { identifier, literal } from '../../postgres/sql/quote.ts';
import { isOperator, isWord, type StatementTokens, splitStatements } from '../../postgres/sql/split.ts';
import { mentionsSuperuserSetting, needsSuperuser } from './needs-superuser.ts';
import type { Rewrite } from './rewrites.ts';
import type { Upstream } from './upstream.ts';

type TargetDatabase = Pick<Upstream, 'database' | 'ownsServer'> & {
  readonly role: { readonly superuser: string } | null;
};
type RewriteListener = (rewrite: Rewrite) => void;
interface Replacement {
  readonly kind: Rewrite['kind'];
  readonly sql: string;
}

const noOpSql = "DO 'BEGIN END'";
const skippedStatement: Replacement = { kind: 'server', sql: noOpSql };

/** A quick check that lets most statements skip the lexer. */
const hasRewrittenKeyword = createWordFilter('create alter drop grant revoke reassign comment');
const verbs = ['create', 'alter', 'drop', 'grant', 'revoke', 'reassign', 'comment', 'set', 'reset', 'execute'];

const maxShownChars = 120;
const plainOrDollarQuote = /^['$]/;
const mentionsCurrentDatabase = createWordFilter('current_database');
/** A placeholder of PostgreSQL's `format` function, such as `%I` or `%1$L`. */
const formatPlaceholder = /%(?:\d+\$)?[IsL]/g;

/** Rewrites the statements in `text` that would have effects outside the database. All other bytes are unchanged. */
export function confineSql(text: string, targetDatabase: TargetDatabase, onRewrite: RewriteListener): string {
  const mayNeedRewrite = hasRewrittenKeyword(text) || (targetDatabase.role && mentionsSuperuserSetting(text));
  if (!mayNeedRewrite) return text;
  return replaceEach(text, splitStatements(text), (statement) => {
    if (isWord(statement.tokens[0], 'do') && !targetDatabase.ownsServer)
      return confineBlock(text, statement, targetDatabase, onRewrite);
    const replacement = rewriteStatement(text, statement, targetDatabase);
    return reportRewrite(replacement, text.slice(statement.start, statement.end), onRewrite);
  });
}

/** Formats the start of a statement as one line for display. */
export function formatStatement(sql: string): string {
  let shown = '';
  let previousEnd = 0;
  for (const token of tokenize(sql)) {
    if (token.kind === 'comment') continue;
    if (token.start > previousEnd) shown += ' ';
    shown += isString(token) ? "'...'" : token.text;
    previousEnd = token.end;
    if (shown.length > maxShownChars) return `${shown.slice(0, maxShownChars).trim()}...`;
  }
  return shown.trim();
}

function reportRewrite(replacement: Replacement | null, sql: string, onRewrite: RewriteListener): string | null {
  if (!replacement) return null;
  onRewrite({ kind: replacement.kind, statement: formatStatement(sql) });
  return replacement.sql;
}

function replaceEach(
  text: string,
  statements: readonly StatementTokens[],
  replace: (statement: StatementTokens) => string | null,
): string {
  let replaced = '';
  let copiedUpTo = 0;
  for (const statement of statements) {
    const replacement = replace(statement);
    if (replacement === null) continue;
    replaced += text.slice(copiedUpTo, statement.start) + replacement;
    copiedUpTo = statement.end;
  }
  return replaced + text.slice(copiedUpTo);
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
  if (!token?.closed || !plainOrDollarQuote.test(token.text)) return null;
  const body = token.value;
  const confined = replaceEach(body, splitStatements(body).flatMap(withoutControlWords), (statement) => {
    const statementText = body.slice(statement.start, statement.end);
    if (!isWord(statement.tokens[0], 'execute'))
      return reportRewrite(rewriteStatement(body, statement, targetDatabase), statementText, onRewrite);
    const sql = approximateExecutedSql(statement.tokens);
    return reportRewrite(rewriteExecute(statementText, sql, targetDatabase), sql, onRewrite);
  });
  if (confined === body) return null;
  const dollarQuote = token.text.slice(0, token.text.indexOf('$', 1) + 1);
  const quoted = token.kind === 'string' ? literal(confined) : dollarQuote + confined + dollarQuote;
  return text.slice(start, token.start) + quoted + text.slice(token.end, end);
}

/** In PL/pgSQL, the text between two semicolons may begin with `IF ... THEN` or the like. */
function withoutControlWords({ tokens, end }: StatementTokens): StatementTokens[] {
  const startsStatement = (index: number) => index === 0 || isWord(tokens[index - 1], 'begin', 'then', 'else', 'loop');
  const verbIndex = tokens.findIndex((token, index) => isWord(token, ...verbs) && startsStatement(index));
  const verb = tokens[verbIndex];
  return verb ? [{ tokens: tokens.slice(verbIndex), start: verb.start, end }] : [];
}

/** Approximates the SQL that EXECUTE will run, with `_` for each computed part. */
function approximateExecutedSql(tokens: readonly Token[]): string {
  const strings = tokens.filter(isString).map(({ value }) => value);
  if (isWord(tokens[1], 'format')) return (strings[0] ?? '').replace(formatPlaceholder, '_');
  if (!isString(tokens[1])) return '';
  // A computed part, such as a password, may be inside quotes.
  return strings.join('_') + (isString(tokens.at(-1)) ? '' : '_');
}

function rewriteExecute(statementText: string, sql: string, targetDatabase: TargetDatabase): Replacement | null {
  const [statement, secondStatement] = splitStatements(sql);
  if (!statement || secondStatement) return null;
  const kind = rewriteStatement(sql, statement, targetDatabase)?.kind;
  if (kind === 'superuser') {
    const { role } = targetDatabase;
    return role ? { kind, sql: asSuperuserBlock(statementText, role.superuser) } : null;
  }
  if (kind === 'database') {
    const altersCurrentDatabase =
      mentionsCurrentDatabase(statementText) && startsWith(codeTokens(sql), 'alter database');
    return altersCurrentDatabase ? null : skippedStatement;
  }
  const isSkipped = kind === 'server' || (kind === 'owner' && startsWith(codeTokens(sql), 'alter'));
  return isSkipped ? { kind, sql: noOpSql } : null;
}

function rewriteStatement(
  text: string,
  statement: StatementTokens,
  targetDatabase: TargetDatabase,
): Replacement | null {
  const { tokens, start, end } = statement;
  const [verb, object, afterObject] = tokens;
  const statementText = text.slice(start, end);
  const isRole = isWord(object, 'role', 'user', 'group') && !isWord(afterObject, 'mapping');

  if (isWord(verb, 'alter') && (isRole || isWord(object, 'database')))
    return redirectSetting(text, statement, targetDatabase);
  if (isWord(verb, 'create') && isRole) {
    if (!targetDatabase.ownsServer) return skippedStatement;
    const sql = ignoreErrors('duplicate_object OR unique_violation OR undefined_object', statementText);
    return { kind: 'if-possible', sql };
  }
  if (isWord(verb, 'create', 'alter', 'drop', 'reassign')) {
    if (isRole || isWord(object, 'database', 'tablespace', 'system', 'owned')) return skippedStatement;
    if (changesOwner(tokens)) return { kind: 'owner', sql: noOpSql };
  }
  // COMMENT ON is followed by the object type.
  if (isWord(verb, 'comment') && isWord(afterObject, 'database', 'role', 'tablespace')) return skippedStatement;
  if (isWord(verb, 'grant', 'revoke') || (isWord(verb, 'alter') && isWord(object, 'default')))
    return rewritePrivileges(statementText, tokens, targetDatabase);
  if (isWord(verb, 'create') && isWord(object, 'schema')) return removeSchemaOwner(text, statement);
  return targetDatabase.role && needsSuperuser(tokens)
    ? { kind: 'superuser', sql: asSuperuser(statementText, targetDatabase) }
    : null;
}

/** Applies the SET or RESET of an ALTER ROLE or ALTER DATABASE to the run's database. Other actions are skipped. */
function redirectSetting(text: string, { tokens, end }: StatementTokens, targetDatabase: TargetDatabase): Replacement {
  // The action follows `ALTER ROLE name` or `ALTER ROLE name IN DATABASE name`.
  const afterName = tokens.slice(3);
  const [action, setting] = isWord(afterName[0], 'in') ? afterName.slice(3) : afterName;
  if (!action || !isWord(action, 'set', 'reset') || isWord(setting, 'tablespace', 'role')) return skippedStatement;
  const redirected = `ALTER DATABASE ${identifier(targetDatabase.database)} ${text.slice(action.start, end)}`;
  return { kind: 'database', sql: asSuperuser(redirected, targetDatabase) };
}

/** Rewrites a GRANT, a REVOKE or an ALTER DEFAULT PRIVILEGES. */
function rewritePrivileges(
  statementText: string,
  tokens: readonly Token[],
  targetDatabase: TargetDatabase,
): Replacement {
  const onIndex = tokens.findIndex((token) => isWord(token, 'on'));
  const isRoleMembership = onIndex < 0;
  if (isRoleMembership && !targetDatabase.ownsServer) return skippedStatement;
  if (!isRoleMembership && isWord(tokens[onIndex + 1], 'database', 'tablespace', 'parameter')) return skippedStatement;
  const lenientSql = ignoreErrors('undefined_object OR unique_violation', statementText);
  // Without FOR ROLE, default privileges are those of the current role.
  const isForCurrentRole = isWord(tokens[0], 'alter') && !tokens.some((token) => isWord(token, 'for'));
  return { kind: 'if-possible', sql: isForCurrentRole ? lenientSql : asSuperuser(lenientSql, targetDatabase) };
}

/** Removes `AUTHORIZATION role` from a CREATE SCHEMA. */
function removeSchemaOwner(text: string, { tokens, start, end }: StatementTokens): Replacement | null {
  const index = tokens.findIndex((token) => isWord(token, 'authorization'));
  const keyword = tokens[index];
  const role = tokens[index + 1];
  if (!keyword || !role || isWord(role, 'current_user', 'current_role', 'session_user')) return null;
  const isNamedAfterRole = isWord(tokens[index - 1], 'schema', 'exists');
  const schemaName = isNamedAfterRole ? role.text : '';
  return { kind: 'owner', sql: text.slice(start, keyword.start) + schemaName + text.slice(role.end, end) };
}

function isString(token: Token | undefined): boolean {
  return token?.kind === 'string' || token?.kind === 'dollar-string';
}

/** Whether the statement is `ALTER ... OWNER TO role` with no other action. */
function changesOwner(tokens: readonly Token[]): boolean {
  if (!isWord(tokens.at(-3), 'owner') || !isWord(tokens.at(-2), 'to')) return false;
  if (tokens.some((token) => isWord(token, 'rename'))) return false;
  const hasSeveralActions = isWord(tokens[1], 'table') && tokens.some((token) => isOperator(token, ','));
  return !hasSeveralActions;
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
