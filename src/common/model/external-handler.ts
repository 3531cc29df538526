// The two interfaces between the simulator and a user's external handler. The CLI implements `ExternalHandler` with a
// child process and a port, and the engine implements `SqlHost`. A scenario contains no command, so a file can never
// start a program.

import type { Outcome } from './names.ts';
import type { OutsideCalls } from './outside-calls.ts';
import type { Headers } from './record.ts';
import type { Row, SqlFailure, SqlValue } from './sql.ts';
import type { Language } from './text.ts';

/** The variant name that traces and reports use for a process with an external handler. */
export const externalHandlerVariantName = 'own-program';

export interface ExternalHandler {
  /** The command as the user typed it. */
  readonly command: string;
  /** Treats every statement that it sends during a record as part of that record, and none as background work. */
  readonly tracesAllSql?: boolean;
  /** The language of the hints in the simulator's SQL errors. The default is English. */
  readonly language?: Language;
  /** Present if the handler gets secrets. The mask hides them in plain data, except those that `publicText` contains. */
  readonly createMask?: (publicText: string) => <Data>(data: Data) => Data;
  /**
   * Starts a fresh process, whose database connections go to `host`. A failure to start surfaces in `handle`. The program
   * may answer `rejected` only if its group has a `deadLetter` topic.
   */
  start(host: SqlHost, deadLetter?: string): RunningProgram;
}

export interface RunningProgram {
  /**
   * Delivers one record and waits for the outcome. Time spent waiting for the host does not count toward the timeout.
   * @throws UsageError if the cause of a failure is not in the program, but in how it was launched.
   */
  handle(record: DeliveredRecord): Promise<ProgramAnswer | ProgramFailure>;
  /** The last lines of the program's log and standard error. */
  log(): readonly string[];
  /** Kills the program with its child processes, and closes the port. The host gets no further call, not even `close`. */
  kill(): Promise<void>;
}

export interface DeliveredRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
  /** Present only if the topic stores its event id in a header. */
  readonly headers?: Headers;
}

export interface ProgramAnswer {
  readonly kind: 'answer';
  readonly outcome: Outcome;
  /** The text after `unknown: ` or `rejected: `; null for other outcomes. */
  readonly reason: string | null;
}

export type ProgramFailure = FailureSymptom & {
  /** What isolation kept the program from reaching, if it failed before it had started. */
  readonly blocked?: OutsideCalls;
  /** A variable of the user that such a program did not get, and that its log names. */
  readonly missingVariable?: string;
};

type FailureSymptom =
  | { readonly kind: 'exited'; readonly code: number | null; readonly signal: string | null }
  /** The program printed nothing on standard output before the timeout. */
  | { readonly kind: 'silent'; readonly milliseconds: number }
  /**
   * The program printed lines but no outcome, or an outcome when no record was pending. `line` is the most informative
   * line.
   */
  | { readonly kind: 'garbage'; readonly line: string };

/** The database interface that a program's driver connects to. */
export interface SqlHost {
  readonly database: string;
  connect(): HostSession;
}

/** One connection. Apart from `cancel` and `close`, its caller makes one call at a time. */
export interface HostSession {
  readonly transaction: 'none' | 'open' | 'aborted';
  /**
   * Parses a statement without running it. This does not count as an operation. A type of 0 lets PostgreSQL infer the
   * type.
   */
  describe(statement: string, parameterTypes: readonly number[]): Promise<HostReply<StatementDescription>>;
  /** Runs one statement. The reply stays pending while the process is paused or the statement waits for a lock. */
  execute(request: HostRequest): Promise<HostReply<HostResult>>;
  /** Converts a value of the type with this OID from PostgreSQL's binary format. */
  toText(type: number, value: Uint8Array): Promise<HostReply<string>>;
  toBinary(type: number, value: string): Promise<HostReply<Uint8Array>>;
  /** Aborts the open transaction after an error that the protocol layer raised. */
  abort(): Promise<void>;
  /** Handles a cancel request: a pending `execute` fails with 57014. */
  cancel(): void;
  /** Called when the client disconnects. */
  close(): void;
}

export interface HostRequest {
  readonly statement: string;
  readonly parameters: readonly SqlValue[];
  readonly parameterTypes: readonly number[];
  /** One flag per column, if any must be returned in binary format. Those values are then hexadecimal text. */
  readonly binaryColumns?: readonly boolean[];
  /** Set on the BEGIN, COMMIT and ROLLBACK of the implicit transaction around a pipeline or a multi-statement query. */
  readonly isImplicit?: true;
}

export type HostReply<Value> =
  | { readonly kind: 'done'; readonly value: Value }
  /** If `closesSession(failure.code)`, the connection closes after the error. */
  | { readonly kind: 'error'; readonly failure: SqlFailure; readonly hint?: string }
  /** The connection closes without a reply. */
  | { readonly kind: 'lost' };

export interface StatementDescription {
  readonly parameterTypes: readonly number[];
  /** The result columns; null if the statement returns no rows. */
  readonly columns: readonly TypedColumn[] | null;
}

export interface TypedColumn {
  readonly name: string;
  /** The OID of the column's type. */
  readonly type: number;
}

export interface HostResult extends Pick<StatementDescription, 'columns'> {
  readonly tag: string;
  readonly rows: readonly Row[];
  /** The settings for which PostgreSQL sent ParameterStatus. */
  readonly reportedSettings?: Readonly<Record<string, string>>;
}
