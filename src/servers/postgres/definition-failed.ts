import { type SqlFailure, textOffset } from '../../common/model/sql.ts';
import type { Span } from './sql/lexer.ts';
import { splitStatements } from './sql/split.ts';
import { describeDefinition, statementAt } from './sql/statement.ts';
import type { UnsupportedSql } from './sql/unsupported.ts';

/** Why a database definition was rejected: a PostgreSQL error, unsupported SQL, or a transaction left open. */
export type DefinitionProblem =
  | { readonly kind: 'error'; readonly failure: SqlFailure }
  | { readonly kind: 'refused'; readonly unsupported: UnsupportedSql }
  /** On a real server, the extension is installed in a schema that also holds the user's own objects. */
  | { readonly kind: 'extension-in-use'; readonly extension: string; readonly schema: string }
  /** Dynamic SQL names a schema that has another name here. */
  | { readonly kind: 'renamed-schema'; readonly schema: string }
  | { readonly kind: 'transaction-left-open' };

/** The scenario's database definition is invalid. This is a user error. */
export class DefinitionFailed extends Error {
  readonly database: string;
  readonly problem: DefinitionProblem;
  /** The failing statement's location in the definition; null if unknown. */
  readonly statement: Span | null;
  override readonly name = 'DefinitionFailed';

  constructor(database: string, problem: DefinitionProblem, statement: Span | null) {
    super(`the definition of ${database}: ${describeProblem(problem)}`);
    this.database = database;
    this.problem = problem;
    this.statement = statement;
  }
}

function describeProblem(problem: DefinitionProblem): string {
  switch (problem.kind) {
    case 'error':
      return `${problem.failure.code}: ${problem.failure.message}`;
    case 'refused':
      return `${problem.unsupported.code}: ${problem.unsupported.words}`;
    case 'extension-in-use':
      return `${problem.extension} is installed in ${problem.schema}`;
    case 'renamed-schema':
      return `the schema ${problem.schema} has another name`;
    case 'transaction-left-open':
      return 'it leaves a transaction open';
  }
}

/** Checks `definition` for unsupported SQL without running it. */
export function checkDefinition(database: string, definition: string): DefinitionFailed | null {
  const { unsupported } = describeDefinition(definition);
  if (!unsupported) return null;
  return new DefinitionFailed(database, { kind: 'refused', unsupported }, statementAt(definition, unsupported.start));
}

export interface DefinitionOutcome {
  readonly completedStatements: number;
  readonly failure: SqlFailure | null;
  readonly isTransactionOpen: boolean;
}

/** The error for a definition that has run; null if it succeeded. */
export function toDefinitionError(
  database: string,
  definition: string,
  { completedStatements, failure, isTransactionOpen }: DefinitionOutcome,
): DefinitionFailed | null {
  if (!failure)
    return isTransactionOpen ? new DefinitionFailed(database, { kind: 'transaction-left-open' }, null) : null;
  // Prefer the error's position to the count: after a syntax error anywhere in the text, no statement runs at all.
  const failingStatement = splitStatements(definition)[completedStatements];
  const failingSpan = failingStatement ? { start: failingStatement.start, end: failingStatement.end } : null;
  const statement =
    failure.position === null ? failingSpan : statementAt(definition, textOffset(definition, failure.position));
  return new DefinitionFailed(database, { kind: 'error', failure }, statement);
}
