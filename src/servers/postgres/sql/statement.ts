import { UNSUPPORTED_SQL_CODES } from '../../../common/model/unsupported-sql.ts';
import { blockTokens } from './code.ts';
import { isCopyData, type Span, type Token, tokenize } from './lexer.ts';
import { findPathSetting } from './path-setting.ts';
import { indexOfPhrase } from './phrases.ts';
import { isWord, splitStatements } from './split.ts';
import { findUnrepeatable } from './unrepeatable.ts';
import { codesAllowedIn, findUnsupported, refusedCallIn, type SqlContext, type UnsupportedSql } from './unsupported.ts';

type IsolationLevel = 'read uncommitted' | 'read committed' | 'repeatable read' | 'serializable';

/** The kinds of transaction control statement. Every other non-empty statement is a `query`. */
export type StatementKind =
  'empty' | 'begin' | 'commit' | 'rollback' | 'savepoint' | 'release' | 'rollback-to' | 'query';

export interface StatementDescription {
  /** The number of statements in the text; a step requires exactly one. */
  readonly count: number;
  /** The kind of the first statement. */
  readonly kind: StatementKind;
  /** The level that a `begin` specifies, if any. */
  readonly isolation: IsolationLevel | null;
  /** COMMIT AND CHAIN and ROLLBACK AND CHAIN open the next transaction at once. */
  readonly chain: boolean;
  /** The second statement, if there is one. */
  readonly second: Span | null;
  /** The first unsupported construct, if any. */
  readonly unsupported: UnsupportedSql | null;
  /** Tokens that read random numbers or the backend's identity. */
  readonly unrepeatable: readonly Span[];
}

/** Analyzes the SQL of a step from its tokens alone. Syntax and names are left for PostgreSQL to check. */
export function describeStatement(text: string, context: 'step' | 'invariant' = 'step'): StatementDescription {
  return describe(text, context);
}

/** Whether the statement has `ON CONFLICT DO SELECT`. Its row count then includes the rows that already existed. */
export function selectsOnConflict(text: string): boolean {
  return indexOfPhrase(splitStatements(text)[0]?.tokens ?? [], 'do select') >= 0;
}

/** Like {@link describeStatement}, for a database definition, which may have many statements. */
export function describeDefinition(text: string): Pick<StatementDescription, 'count' | 'unsupported' | 'unrepeatable'> {
  return describe(text, 'definition');
}

function describe(text: string, context: SqlContext): StatementDescription {
  const statements = splitStatements(text);
  const [first, second] = statements;
  const { kind, chain } = first ? classifyTransactionControl(first.tokens) : { kind: 'empty' as const, chain: false };
  const tokensWithBodies = statements.map((statement) => [...statement.tokens, ...blockTokens(statement)]);
  const unsupportedParts = statements.flatMap((statement, index) => {
    const tokens = tokensWithBodies[index] ?? [];
    const isDefinition = context === 'definition';
    const toNextStatement = text.slice(statement.start, statements[index + 1]?.start);
    if (isDefinition && isWord(tokens[0], 'copy') && tokenize(toNextStatement).some(isCopyData)) return [];
    // The engine rejects the calls in stored or conditional code when they happen.
    const defersCalls = isDefinition && (isWord(tokens[0], 'create', 'alter', 'do') || findPathSetting(tokens));
    const allowed = defersCalls ? UNSUPPORTED_SQL_CODES : codesAllowedIn(context);
    const unsupported = findUnsupported(statement, context) ?? refusedCallIn(tokens, allowed);
    return unsupported ? [unsupported] : [];
  });
  return {
    count: statements.length,
    kind,
    chain,
    isolation: kind === 'begin' && first ? parseIsolationLevel(first.tokens) : null,
    second: second ? { start: second.start, end: second.end } : null,
    unsupported: earliestUnsupported(unsupportedParts),
    unrepeatable: tokensWithBodies.flatMap(findUnrepeatable),
  };
}

function earliestUnsupported(unsupportedParts: readonly UnsupportedSql[]): UnsupportedSql | null {
  return unsupportedParts.toSorted((one, other) => one.start - other.start)[0] ?? null;
}

export function classifyTransactionControl(tokens: readonly Token[]): { kind: StatementKind; chain: boolean } {
  const [first, second] = tokens;
  const chain = isWord(tokens.at(-1), 'chain') && !isWord(tokens.at(-2), 'no');
  if (isWord(first, 'begin') || (isWord(first, 'start') && isWord(second, 'transaction'))) {
    return { kind: 'begin', chain: false };
  }
  if (isWord(first, 'commit', 'end')) return { kind: isWord(second, 'prepared') ? 'query' : 'commit', chain };
  if (isWord(first, 'rollback', 'abort')) {
    if (isWord(second, 'prepared')) return { kind: 'query', chain: false };
    const next = isWord(second, 'work', 'transaction') ? tokens[2] : second;
    return isWord(next, 'to') ? { kind: 'rollback-to', chain: false } : { kind: 'rollback', chain };
  }
  if (isWord(first, 'savepoint')) return { kind: 'savepoint', chain: false };
  if (isWord(first, 'release')) return { kind: 'release', chain: false };
  return { kind: 'query', chain: false };
}

function parseIsolationLevel(tokens: readonly Token[]): IsolationLevel | null {
  const levelIndex = tokens.findIndex(
    (token, index) => isWord(token, 'level') && isWord(tokens[index - 1], 'isolation'),
  );
  if (levelIndex < 0) return null;
  const firstWord = tokens[levelIndex + 1]?.value;
  const secondWord = tokens[levelIndex + 2]?.value;
  if (firstWord === 'serializable') return firstWord;
  const twoWords = `${firstWord} ${secondWord}`;
  return twoWords === 'read uncommitted' || twoWords === 'read committed' || twoWords === 'repeatable read'
    ? twoWords
    : null;
}

/** The statement of `text` that holds the character at `offset`; null between statements. */
export function statementAt(text: string, offset: number): Span | null {
  const statement = splitStatements(text).find(({ start, end }) => start <= offset && offset <= end);
  return statement ? { start: statement.start, end: statement.end } : null;
}
