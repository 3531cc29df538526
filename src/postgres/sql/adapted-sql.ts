import type { Span, Token } from './lexer.js';
import { isOperator, isWord, type StatementTokens, splitStatements } from './split.js';

// Adapts SQL written for the schema "public", such as a dump, to run in the schema of a scenario's database. Removed
// text becomes spaces, so error positions still match the original.

export function mentionsPublic(definition: string): boolean {
  return /\bpublic"?\s*\./i.test(definition);
}

/** Removes the qualifier `public.` from names. */
export function withoutPublic(text: string): string {
  if (!mentionsPublic(text)) return text;
  return blankOut(
    text,
    splitStatements(text).flatMap(({ tokens }) => findPublicQualifiers(tokens)),
  );
}

/** Removes the parts of `pg_dump` output that concern the server, its roles and its schemas. */
export function adaptDefinition(definition: string): string {
  const text = definition.replace(/^\\(?:restrict|unrestrict|connect)\b.*$/gm, toSpaces);
  const spans = splitStatements(text).flatMap((statement) =>
    isServerSetup(statement)
      ? [statement]
      : [...findSearchPaths(statement.tokens), ...findPublicQualifiers(statement.tokens)],
  );
  return blankOut(text, spans);
}

function blankOut(text: string, spans: readonly Span[]): string {
  const pieces: string[] = [];
  let at = 0;
  for (const { start, end } of spans.toSorted((one, other) => one.start - other.start)) {
    if (start < at) continue;
    pieces.push(text.slice(at, start), toSpaces(text.slice(start, end)));
    at = end;
  }
  return pieces.join('') + text.slice(at);
}

function toSpaces(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

/** Whether a dump statement only sets up the search path, owners, privileges, the schema "public" or plpgsql. */
function isServerSetup({ tokens }: StatementTokens): boolean {
  const [first, second, third] = tokens;
  if (isWord(first, 'select')) {
    const path = tokens.findIndex((token) => isWord(token, 'set_config')) + 2;
    const isPath = path > 1 && tokens[path]?.value === 'search_path' && tokens.length === path + 6;
    return isPath && isPublicOrEmpty(tokens[path + 2]);
  }
  if (isWord(first, 'alter') && isWord(tokens.at(-3), 'owner') && isWord(tokens.at(-2), 'to')) return true;
  if (isWord(first, 'alter') && isWord(second, 'default') && isWord(third, 'privileges')) return true;
  if (isWord(first, 'grant', 'revoke')) return !isWord(tokens.at(-1), 'public') || isWord(tokens.at(-4), 'schema');
  if (isWord(first, 'create') && isWord(second, 'schema')) return tokens.at(-1)?.value === 'public';
  const objectName = isWord(first, 'comment') ? tokens[3] : tokens.find((token) => isWord(token, 'plpgsql'));
  if (isWord(first, 'comment') && isWord(third, 'schema')) return objectName?.value === 'public';
  const isExtension = isWord(first, 'create') ? isWord(second, 'extension') : isWord(third, 'extension');
  return isExtension && isWord(objectName, 'plpgsql');
}

const ignoredPathTokens = [',', 'pg_catalog', 'pg_temp', '$user'];

/** Finds `SET search_path = public, pg_catalog`, as a statement or as a clause of a function. */
function findSearchPaths(tokens: readonly Token[]): Span[] {
  return tokens.flatMap((token, index) => {
    if (!isWord(token, 'set') || tokens[index + 1]?.value !== 'search_path') return [];
    let last = index + 3;
    while (isOperator(tokens[last + 1], ',')) last += 2;
    const others = tokens.slice(index + 3, last + 1).filter(({ value }) => !ignoredPathTokens.includes(value));
    const end = tokens[last]?.end;
    return others.length > 0 && others.every(isPublicOrEmpty) && end !== undefined ? [{ start: token.start, end }] : [];
  });
}

function isPublicOrEmpty(token: Token | undefined): boolean {
  return token?.value === '' || token?.value === 'public';
}

const sequenceFunctions = ['nextval', 'setval', 'currval', 'to_regclass', 'pg_get_serial_sequence'];

/** Finds `public.` before a name: in the statement, in a function body, or in a string such as nextval's argument. */
function findPublicQualifiers(tokens: readonly Token[]): Span[] {
  return tokens.flatMap((token, index): Span[] => {
    const next = tokens[index + 1];
    if (token.kind === 'dollar-string') {
      return [...token.text.matchAll(/(?<![\w.$])(?:public|"public")\s*\.(?=\s*["\w])/gi)].map((found) => ({
        start: token.start + found.index,
        end: token.start + found.index + found[0].length,
      }));
    }
    const [prefix] = token.kind === 'string' ? (/^'(?:public|"public")\./i.exec(token.text) ?? []) : [];
    if (prefix !== undefined) {
      const isCast = isOperator(next, '::') && /^reg/.test(tokens[index + 2]?.value ?? '');
      const isArgument =
        isOperator(tokens[index - 1], '(') && sequenceFunctions.includes(tokens[index - 2]?.value ?? '');
      return isCast || isArgument ? [{ start: token.start + 1, end: token.start + prefix.length }] : [];
    }
    const isName = (token.kind === 'word' || token.kind === 'identifier') && token.value === 'public';
    if (!isName || !next || !isOperator(next, '.') || isOperator(tokens[index - 1], '.')) return [];
    return [{ start: token.start, end: next.end }];
  });
}
