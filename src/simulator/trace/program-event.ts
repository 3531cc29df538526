/** Trace events about own programs. */
import type { ProgramFailure } from '../../common/model/own-program.js';

export type ProgramProblem =
  | ProgramFailure
  /** The statement waits for a lock that another connection of the same program holds and does not release. */
  | { readonly kind: 'blocks-itself'; readonly statement: string }
  /** It sent this many statements for one record without answering. `statement` is the last one. */
  | { readonly kind: 'endless'; readonly statements: number; readonly statement: string };

/** The part of an operation's event that only a statement of an own program has. A passive one takes no fault. */
export interface ProgramStatement {
  readonly ofProgram?: { readonly session: string; readonly isPassive: boolean };
}

/** An own program cannot continue. A `run-stopped` event follows, and the run counts as failed. */
export interface ProgramFailed {
  readonly kind: 'program-failed';
  readonly process: string;
  readonly command: string;
  readonly problem: ProgramProblem;
  /** The last lines of its log and standard error. */
  readonly log: readonly string[];
  /** PostgreSQL's message, if the program asked for a missing table and never began to handle a record. */
  readonly missingTable?: string;
  /** How many records this start of the program has answered. */
  readonly answers?: number;
}

/** The last lines that an own program logged before a crash, a restart or the end of the run. Never empty. */
export interface ProgramLog {
  readonly kind: 'program-log';
  readonly process: string;
  readonly lines: readonly string[];
}

/** An own program has answered, and has neither ended its transaction nor closed the connection. */
export interface TransactionLeftOpen {
  readonly kind: 'transaction-left-open';
  readonly process: string;
  /** The name of the record that it answered. */
  readonly record: string;
}

export type ProgramEvent = ProgramFailed | ProgramLog | TransactionLeftOpen;
