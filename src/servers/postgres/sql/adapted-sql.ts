import { blankOut, toSpaces } from './blank-out.js';
import { blockTokens, isDynamicSql, isString } from './code.js';
import type { Span, Token } from './lexer.js';
import { isObjectName, MergedSchemas } from './merged-schemas.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from './split.js';

// Adapts SQL written for the schema "public", such as a dump, to run in the schema of a scenario's database. Removed
// text becomes spaces, so error positions still match the original.

/** Removes the qualifier `public.` from names. */
export function withoutPublic(text: string): string {
  if (!/public/i.test(text)) return text;
  return blankOut(
    text,
    splitStatements(text).flatMap(({ tokens }) => findPublicQualifiers(tokens)),
  );
}

/** Returns a function that removes the schema names of `definition` from a step's or an invariant's SQL. */
export function unqualifierFor(definition: string): (sql: string) => string {
  const schemas = new MergedSchemas(splitStatements(withoutPsqlCommands(definition)));
  return (sql) => {
    const text = withoutPublic(sql);
    if (schemas.names.size === 0) return text;
    return blankOut(
      text,
      splitStatements(text).flatMap(({ tokens }) => schemas.qualifiersIn(tokens)),
    );
  };
}

export function withoutPsqlCommands(definition: string): string {
  return definition.replace(/^\\(?:restrict|unrestrict|connect)\b.*$/gm, toSpaces);
}

/** Removes the parts of a dump or of migrations that concern the server, its roles and its schemas. */
export function adaptDefinition(definition: string): string {
  const text = withoutPsqlCommands(definition);
  const statements = splitStatements(text);
  const schemas = new MergedSchemas(statements);
  // The grant to the application's role is removed, so the REVOKE before it would lock every session out.
  const grantsFunctions = statements.some(
    (statement) => isFunctionPrivilege(statement, 'grant') && isServerSetup(statement),
  );
  const spans = statements.flatMap((statement) => {
    const { tokens } = statement;
    if (isServerSetup(statement) || isAdministration(statement) || schemas.isSetup(tokens)) return [statement];
    if (grantsFunctions && isFunctionPrivilege(statement, 'revoke')) return [statement];
    const qualifiers = [...findPublicQualifiers(tokens), ...schemas.qualifiersIn(tokens)];
    return [...findSearchPaths(tokens, schemas.names, qualifiers), ...qualifiers, ...findConcurrently(tokens)];
  });
  return blankOut(text, spans);
}

/** A definition runs in a transaction, which CONCURRENTLY forbids. Without other sessions, the result is the same. */
function findConcurrently(tokens: readonly Token[]): Span[] {
  if (!isWord(tokens[0], 'create', 'drop', 'alter')) return [];
  return tokens.filter((token, index) => {
    if (!isWord(token, 'concurrently')) return false;
    const endsAlterStatement = index === tokens.length - 1 && isWord(tokens[0], 'alter');
    return isWord(tokens[index - 1], 'index') || endsAlterStatement;
  });
}

function isFunctionPrivilege({ tokens }: StatementTokens, verb: 'grant' | 'revoke'): boolean {
  return isWord(tokens[0], verb) && tokens.some((token) => isWord(token, 'function', 'functions', 'procedure'));
}

/** Whether a statement manages publications, roles, storage or installed extensions. None of these changes a row. */
function isAdministration({ tokens }: StatementTokens): boolean {
  const [first, second, third] = tokens;
  if (isWord(first, 'analyze', 'vacuum', 'reindex')) return true;
  // pg_dump 17 writes this setting, which older servers do not know.
  if (isWord(first, 'set')) return isWord(second, 'transaction_timeout') && tokens.at(-1)?.value === '0';
  if (isWord(first, 'comment')) return isWord(third, 'extension', 'publication');
  if (isWord(second, 'extension')) return isWord(first, 'alter', 'drop') && !isWord(tokens.at(-1), 'cascade');
  if (isWord(second, 'role', 'user')) return isWord(first, 'create', 'drop');
  return isWord(first, 'create', 'alter', 'drop') && isWord(second, 'publication');
}

/** Whether a dump statement only sets up the search path, owners, privileges, the schema "public" or plpgsql. */
function isServerSetup({ tokens }: StatementTokens): boolean {
  const [first, second, third] = tokens;
  if (isWord(first, 'select')) return selectsDefaultSearchPath(tokens);
  if (isWord(first, 'alter') && isWord(tokens.at(-3), 'owner') && isWord(tokens.at(-2), 'to')) {
    const renamesOwnerColumn = isWord(tokens.at(-4), 'rename', 'column');
    return !renamesOwnerColumn;
  }
  if (isWord(first, 'alter') && isWord(second, 'default') && isWord(third, 'privileges')) return true;
  if (isWord(first, 'grant', 'revoke')) {
    const isForNamedRole = !isWord(tokens.at(-1), 'public');
    const isOnSchema = isWord(tokens.at(-4), 'schema');
    return isForNamedRole || isOnSchema;
  }
  if (isWord(first, 'create') && isWord(second, 'schema')) return tokens.at(-1)?.value === 'public';
  const objectName = isWord(first, 'comment') ? tokens[3] : tokens.find((token) => isWord(token, 'plpgsql'));
  if (isWord(first, 'comment') && isWord(third, 'schema')) return objectName?.value === 'public';
  const isExtension = isWord(first, 'create') ? isWord(second, 'extension') : isWord(third, 'extension');
  return isExtension && isWord(objectName, 'plpgsql');
}

/** Whether a SELECT ends with `set_config('search_path', '', ...)`, or sets the path to `public` in that way. */
function selectsDefaultSearchPath(tokens: readonly Token[]): boolean {
  const callIndex = tokens.findIndex((token) => isWord(token, 'set_config'));
  if (callIndex < 0) return false;
  const [_call, _opening, name, _comma, value, ...rest] = tokens.slice(callIndex);
  // The rest is a comma, `is_local` and the closing parenthesis.
  return name?.value === 'search_path' && rest.length === 3 && isPublicOrEmpty(value);
}

const ignoredPathTokens = [',', 'pg_catalog', 'pg_temp', '$user'];

/** Finds `SET search_path = public, pg_catalog`, as a statement or as a clause of a function. */
function findSearchPaths(
  tokens: readonly Token[],
  mergedSchemas: ReadonlySet<string>,
  qualifiers: readonly Span[],
): Span[] {
  return tokens.flatMap((token, index) => {
    const nameIndex = index + (isWord(tokens[index + 1], 'local', 'session') ? 2 : 1);
    if (!isWord(token, 'set') || tokens[nameIndex]?.value !== 'search_path') return [];
    const firstValueIndex = nameIndex + 2;
    let lastValueIndex = firstValueIndex;
    while (isOperator(tokens[lastValueIndex + 1], ',')) lastValueIndex += 2;
    const listedSchemas = tokens
      .slice(firstValueIndex, lastValueIndex + 1)
      .filter(({ value }) => !ignoredPathTokens.includes(value));
    const end = tokens[lastValueIndex]?.end;
    // Once its schema qualifiers are removed, a function body needs the session's search path, even if the function
    // specifies only `pg_catalog`.
    const body = tokens.find(({ kind }) => kind === 'dollar-string');
    const needsPath = body && qualifiers.some(({ start }) => body.start < start && start < body.end);
    const listsOnlyOwnSchemas = listedSchemas.every(
      (other) => isPublicOrEmpty(other) || mergedSchemas.has(other.value),
    );
    if (!listsOnlyOwnSchemas || end === undefined) return [];
    return listedSchemas.length > 0 || needsPath ? [{ start: token.start, end }] : [];
  });
}

function isPublicOrEmpty(token: Token | undefined): boolean {
  return token?.value === '' || token?.value === 'public';
}

const publicQualifierInString = /(?<![\w.])(?:public|"public")\s*\.(?=\s*["\w])/gi;

/** Finds `public.` before a name: in the statement, in a function body, or in a string such as nextval's argument. */
function findPublicQualifiers(statement: readonly Token[]): Span[] {
  const body = blockTokens({ tokens: statement });
  const isDynamic = body.some((_, index) => isDynamicSql(body, index));
  const tokens = [...statement, ...body];
  return tokens.flatMap((token, index): Span[] => {
    const next = tokens[index + 1];
    if (isString(token)) {
      // Any string of a body with dynamic SQL may become code. Other strings are data.
      const mayBeCode = index >= statement.length && (isDynamic || token.kind === 'dollar-string');
      if (!mayBeCode && !isObjectName(tokens, index)) return [];
      return [...token.text.matchAll(publicQualifierInString)].map((match) => ({
        start: token.start + match.index,
        end: token.start + match.index + match[0].length,
      }));
    }
    const isName = (token.kind === 'word' || token.kind === 'identifier') && token.value === 'public';
    if (!isName || !next || !isOperator(next, '.') || isOperator(tokens[index - 1], '.')) return [];
    return [{ start: token.start, end: next.end }];
  });
}
