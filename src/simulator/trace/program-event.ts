/** Trace events about external handlers. */
import type { ProgramFailure } from '../../common/model/external-handler.ts';

export type ProgramProblem =
  | ProgramFailure
  /** The statement waits for a lock that another connection of the same program holds and does not release. */
  | { readonly kind: 'blocks-itself'; readonly statement: string }
  /** The program sent this many statements for one record without reporting an outcome. `statement` is the last one. */
  | { readonly kind: 'endless'; readonly statements: number; readonly statement: string };

/**
 * Operation event fields that exist only for an external handler's statement. A passive statement is exempt from
 * faults.
 */
export interface ProgramStatement {
  readonly ofProgram?: { readonly session: string; readonly isPassive: boolean };
}

/** An external handler cannot continue. A `run-stopped` event follows, and the run counts as failed. */
export interface ProgramFailed {
  readonly kind: 'program-failed';
  readonly process: string;
  readonly command: string;
  readonly problem: ProgramProblem;
  /** The last lines of the program's log and standard error. */
  readonly log: readonly string[];
  /** PostgreSQL's message, if the program asked for a missing table and never began to handle a record. */
  readonly missingTable?: string;
  /** The number of records that the program responded to since it last started. */
  readonly answers?: number;
}

/** The last lines that an external handler logged before a crash, a restart or the end of the run. Never empty. */
interface ProgramLog {
  readonly kind: 'program-log';
  readonly process: string;
  readonly lines: readonly string[];
}

/** An external handler reported an outcome without ending its transaction or closing the connection. */
interface TransactionLeftOpen {
  readonly kind: 'transaction-left-open';
  readonly process: string;
  /** The name of the record that the outcome was for. */
  readonly record: string;
}

/**
 * While it handled a record, an external handler sent ROLLBACK on a connection without a transaction, and its previous
 * statement ran in a transaction on another connection.
 */
interface StrayRollback {
  readonly kind: 'stray-rollback';
  readonly process: string;
}

export type ProgramEvent = ProgramFailed | ProgramLog | TransactionLeftOpen | StrayRollback;
