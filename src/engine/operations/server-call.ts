import type { Arrival } from '../../model/fault.js';
import type { Operation } from '../../model/names.js';
import type { SentSql, SqlValue } from '../../model/sql.js';
import type { OperationResult } from '../../trace/event.js';

/** What a server said instead of doing what it was asked. */
export interface Failure {
  readonly code: string;
  readonly constraint: string | null;
  /** Where in the statement PostgreSQL points, in characters from 1. */
  readonly position: number | null;
  /** What the Java client of Kafka throws for it; null where the application sees the reply of the effect instead. */
  readonly exception?: string | null;
  readonly message: string;
  /** False where the client itself refused, and the server was never asked. */
  readonly sent?: boolean;
}

/** What a request did at its server. */
export interface ServerResult {
  /** What the server refused the request with; null when it was done. */
  readonly failure: Failure | null;
  readonly summary: OperationResult | null;
  /** Whether the session's transaction is open after it. */
  readonly inTransaction?: boolean;
  /** It was done, and yet the server gives no answer. */
  readonly unanswered?: boolean;
  /** It waits for other sessions at the server, and nothing has come of it yet. Absent where it waits for none. */
  readonly blocked?: LockWait;
  /**
   * What a client makes of the reply once it sees it: a value, or an error of its own. Moves what is the client's, such
   * as a fetch position. Called at most once.
   */
  receive(): unknown;
}

/**
 * What is done with the effect of a request that was blocked and has come to its end: tells of it at once, and answers what
 * its sender does then, in its own time.
 */
export type ReleaseHandler = (effect: ServerResult) => () => Promise<void>;

/** A request that waits at its server for other sessions. */
export interface LockWait {
  /** The names of the sessions that it waits for directly. */
  readonly by: readonly string[];
  whenReleased(released: ReleaseHandler): void;
}

/** What a program sees when no reply comes: an error, or a value, beside which its client may keep an error to itself. */
export type NoReply = { readonly error: Error } | { readonly value: unknown; readonly swallowed?: Error };

/**
 * One request of one actor, ready to be sent to its server. Whatever the kind of operation, the engine knows only this:
 * so that every operation has the same life and takes the same faults.
 */
export interface ServerCall {
  readonly name: Operation;
  /** What was asked, where the name does not say it all. */
  readonly subject: string | null;
  /** The name of the session that it is sent in; absent where there are no sessions. */
  readonly session?: string;
  /** The values in it that a scenario may write as expressions, so that requests of one step can be told apart. */
  readonly values?: readonly SqlValue[];
  readonly sql?: SentSql;
  /** Whether the server is away: the request reaches nobody, and no reply comes. */
  isServerDown(): boolean;
  /** Why the client's own side refuses to send it; null when it can be sent. */
  prepare(): Error | null;
  /** The request arrives and takes effect. */
  apply(): Promise<ServerResult>;
  /** The request arrives and the server answers with an error of this code instead. */
  refuse(code: string): Promise<ServerResult>;
  /** The connection is lost while this request is on its way; the server notices at once, or at `noticed`. */
  loseConnection(noticed: Arrival | undefined): Promise<void>;
  /** Says that the request is under way, and later that it is not any more. */
  setInFlight(isInFlight: boolean): Promise<void>;
  /** The error that a program sees for a refusal by the server. */
  errorFor(failure: Failure): Error;
  /** What a program sees when no reply comes. */
  noReply(): NoReply;
}

/** What was done, where the client makes nothing of the reply but that it came. */
export function successResult(result: OperationResult, seen: () => unknown = () => undefined): ServerResult {
  return { failure: null, summary: result, receive: seen };
}

export function failureResult(failure: Failure): ServerResult {
  return { failure, summary: null, receive: () => undefined };
}
