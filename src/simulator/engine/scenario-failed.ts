import type { EngineBroken, LimitExceeded } from '../../servers/postgres/database.ts';
import type { MissingValue } from '../trace/missing-value.ts';

/** A problem in a scenario, which src/simulator/report formats as text. `message` comes from PostgreSQL. */
export type ScenarioProblem =
  | { readonly kind: 'postgres'; readonly message: string; readonly missingValue?: MissingValue | null }
  /** The definition contains unsupported SQL, quoted in `words`. */
  | { readonly kind: 'refused'; readonly words: string }
  | { readonly kind: 'extension-in-use'; readonly extension: string; readonly schema: string }
  | { readonly kind: 'renamed-schema'; readonly schema: string }
  | { readonly kind: 'transaction-left-open' }
  /** An invariant's query tries to write. */
  | { readonly kind: 'changes-something'; readonly message: string }
  /** An invariant's statement has no result set. */
  | { readonly kind: 'no-query' }
  | { readonly kind: 'no-table'; readonly table: string; readonly known: readonly string[] }
  | { readonly kind: 'no-column'; readonly table: string; readonly column: string; readonly known: readonly string[] };

/** A statement and the position of its error, in characters from 1. */
export interface FailedStatement {
  /** Set if the statement is in a schema file rather than in the scenario. */
  readonly isFromFile?: true;
  readonly text: string;
  readonly position: number | null;
}

/**
 * An error in a scenario that only PostgreSQL can detect: in a schema, a seed row, an invariant query, or the name of a
 * table or column.
 */
export class ScenarioFailed extends Error {
  /** The path in the scenario, such as `databases: shop`. */
  readonly subject: string;
  /** The line of the scenario. */
  readonly line: number;
  readonly problem: ScenarioProblem;
  readonly statement: FailedStatement | null;
  override readonly name = 'ScenarioFailed';

  constructor(subject: string, line: number, problem: ScenarioProblem, statement: FailedStatement | null) {
    super(`${subject}: ${problem.kind === 'postgres' ? problem.message : problem.kind}`);
    this.subject = subject;
    this.line = line;
    this.problem = problem;
    this.statement = statement;
  }
}

/** The setup exceeded a limit or crashed PostgreSQL before the first step, so there is no run to report. */
export class SetupStopped extends Error {
  /** The path in the scenario, such as `databases: shop`. */
  readonly subject: string;
  /** The line of the scenario, if it is known. */
  readonly line: number | null;
  readonly reason: LimitExceeded | EngineBroken;
  override readonly name = 'SetupStopped';

  constructor(subject: string, line: number | null, reason: LimitExceeded | EngineBroken) {
    super(`${subject}: ${reason.message}`);
    this.subject = subject;
    this.line = line;
    this.reason = reason;
  }
}
