// Lists the commands of a script at every depth, so that one rule covers statements, function bodies and dynamic SQL.

import { codeTokens, createOffsetMapper, findBodies, functionNameAt, isString, maxCodeDepth } from './code.ts';
import { findDynamicStrings, findExecuted } from './dynamic-sql.ts';
import type { Span, Token } from './lexer.ts';
import { isName } from './names.ts';
import type { Edit } from './rewritten-sql.ts';
import { isOperator, isWord, type StatementTokens, splitStatements } from './split.ts';

/** Its span and its tokens refer to the innermost string. In a body, the span includes the semicolon. */
export interface SqlCommand extends Span {
  /** `dynamic` is one string of dynamic SQL, and `name` is a string such as the argument of `nextval`. */
  readonly kind: 'statement' | 'body' | 'dynamic' | 'name';
  readonly tokens: readonly Token[];
  /** For a `name`, the type or the function that reads it. */
  readonly nameType?: string;
  /** The enclosing top-level statement. */
  readonly statement: StatementTokens;
  /** Converts a replacement in this command to one in the script. */
  toEdit(span: Span, text: string): Edit;
}

const nameFunctionPattern = /^(?:(?:next|set|curr)val|to_reg\w+|pg_get_\w+|pg_\w+_size)$/;
/** Their first argument names a dictionary or a configuration, unless it is the only one. */
const textSearchPattern = /^(?:unaccent|\w*to_ts\w+)$/;
const nameTypePattern = /^reg(?:class|collation|config|dictionary|namespace|oper|operator|proc|procedure|type)$/;

/** The PL/pgSQL keywords that start a header, each with the keyword that ends it. */
const headerEnds = new Map([
  ...['begin', 'declare', 'else', 'exception', 'loop'].map((word) => [word, word] as const),
  ...['if', 'elsif', 'elseif', 'case', 'when'].map((word) => [word, 'then'] as const),
  ...['for', 'foreach', 'while'].map((word) => [word, 'loop'] as const),
]);

/** A command precedes the commands inside it. */
export function listCommands(script: string): SqlCommand[] {
  const toEdit = ({ start, end }: Span, text: string) => ({ start, end, text });
  return splitStatements(script).flatMap((statement) =>
    withInnerCommands({ ...statement, kind: 'statement', statement, toEdit }, new Set(), 0),
  );
}

function withInnerCommands(command: SqlCommand, dynamicStrings: ReadonlySet<Token>, depth: number): SqlCommand[] {
  const { tokens } = command;
  if (depth === maxCodeDepth) return [command];
  const bodies = findBodies(tokens);
  let endsInQuotes = false;
  const inner = tokens.flatMap((token, index) => {
    if (!isString(token)) return [];
    if (bodies.includes(token)) {
      const parts = splitString(command, token, 'body');
      const strings = findDynamicStrings(parts.map((part) => part.tokens));
      return parts.flatMap((part) => withInnerCommands(part, strings, depth + 1));
    }
    const nameType = findNameType(tokens, index);
    if (nameType?.endsWith('regnamespace')) return [];
    if (nameType !== null) return splitString(command, token, 'name').map((part) => ({ ...part, nameType }));
    if (!dynamicStrings.has(token)) return [];
    // A constant may span several concatenated strings.
    const dataLength = endsInQuotes ? token.value.indexOf("'") + 1 : 0;
    if (endsInQuotes && dataLength === 0) return [];
    const parts = splitString(command, token, 'dynamic', dataLength);
    const lastToken = parts.at(-1)?.tokens.at(-1);
    endsInQuotes = lastToken?.kind === 'string' && !lastToken.closed;
    return parts.flatMap((part) => withInnerCommands(part, new Set(), depth + 1));
  });
  return [command, ...inner];
}

/** The type or the function that makes the string at `index` an object's name, as in `'t'::regclass`; otherwise null. */
export function findNameType(tokens: readonly Token[], index: number): string | null {
  const next = tokens[index + 1];
  const isCast = isOperator(next, '::') || isWord(next, 'as');
  const castIndex = index + (isWord(tokens[index + 2], 'pg_catalog') ? 4 : 2);
  const type = tokens[isCast ? castIndex : index - 1]?.value ?? '';
  if (nameTypePattern.test(type)) return type;
  const called = functionNameAt(tokens, index - 2);
  return nameFunctionPattern.test(called) || (textSearchPattern.test(called) && isOperator(next, ',')) ? called : null;
}

function splitString(outer: SqlCommand, string: Token, kind: SqlCommand['kind'], skippedLength = 0): SqlCommand[] {
  const toSourceOffset = createOffsetMapper(string);
  const toEdit = ({ start, end }: Span, text: string) =>
    outer.toEdit(
      { start: string.start + toSourceOffset(start), end: string.start + toSourceOffset(end) },
      string.kind === 'string' ? text.replaceAll("'", "''") : text,
    );
  const code = ' '.repeat(skippedLength) + string.value.slice(skippedLength);
  return splitCommands(codeTokens(code)).map((part) => ({ ...part, kind, statement: outer.statement, toEdit }));
}

/** Splits at semicolons, and after the headers of PL/pgSQL, such as `IF ... THEN`. */
function splitCommands(code: readonly Token[]): StatementTokens[] {
  const commands: StatementTokens[] = [];
  let tokens: Token[] = [];
  let depth = 0;
  for (const token of code) {
    const isSemicolon = isOperator(token, ';');
    if (!isSemicolon) tokens.push(token);
    if (isOperator(token, '(')) depth++;
    if (isOperator(token, ')')) depth--;
    const [first] = tokens;
    if (!first) continue;
    const endsHeader = depth === 0 && isWord(token, headerEnds.get(first.value) ?? '');
    const endsLabel = isOperator(first, '<<') && isOperator(token, '>>');
    if (!isSemicolon && !endsHeader && !endsLabel && token !== code.at(-1)) continue;
    commands.push({ tokens, start: first.start, end: token.end });
    tokens = [];
    depth = 0;
  }
  return commands;
}

/** The command's tokens; for an EXECUTE, those of its strings, with a placeholder for each computed part. */
export function readCommand({ kind, tokens }: SqlCommand): readonly Token[] {
  if (kind !== 'body' || !isWord(tokens[0], 'execute')) return tokens;
  const strings = findExecuted(tokens).filter(isString);
  const [first, second] = splitStatements(strings.map(({ value }) => `${value} % `).join(''));
  const hasSecondStatement = second?.tokens.some(isName) ?? false;
  return first && !hasSecondStatement ? first.tokens : tokens;
}

/** The items of the comma-separated list of single tokens that starts at `index`. */
export function listItemsAt(tokens: readonly Token[], index: number): Token[] {
  let last = index;
  while (isOperator(tokens[last + 1], ',')) last += 2;
  return tokens.slice(index, last + 1).filter((token) => !isOperator(token, ','));
}

/** The span from the first token to the last. */
export function spanOfTokens(tokens: readonly Token[]): Span {
  return { start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 };
}
