import type { Arrival } from '../../../common/model/fault.ts';
import type { Operation } from '../../../common/model/names.ts';
import type { SentSql, SqlValue } from '../../../common/model/sql.ts';
import type { OperationResult } from '../../trace/event.ts';
import type { ProducerState } from '../../trace/transaction-event.ts';
import type { RebalanceTime } from '../../trace/wait-event.ts';
import type { LoggedConnection } from '../session-log.ts';

/** The error with which a request was rejected. */
export interface Failure {
  readonly code: string;
  readonly constraint: string | null;
  /** The position of the error in the statement, in characters from 1. */
  readonly position: number | null;
  /** The exception that Kafka's Java client throws. If null, the application gets the reply. */
  readonly exception?: string | null;
  readonly message: string;
  /** See `SqlFailure.isRaised`. */
  readonly isRaised?: true;
  /** False if the client rejected the request without sending it. */
  readonly sent?: boolean;
}

/** What a request did at the server. `summary` is the part that goes into the trace. */
export interface ServerResult {
  readonly failure: Failure | null;
  readonly summary: OperationResult | null;
  readonly rebalanceTime?: RebalanceTime;
  /** Whether the session has an open transaction afterwards. */
  readonly inTransaction?: boolean;
  /** The server executed the request but sends no reply. */
  readonly unanswered?: boolean;
  /** For an `unanswered` request: returns its reply once the server sends one, or `lost` if it never will. */
  readonly checkReply?: () => ServerResult | 'pending' | 'lost';
  /** Set if the client keeps the request to send it again. `ServerCall.loseConnection` makes it give up. */
  readonly isRetriable?: true;
  /** Set if the client completed the call without reaching the server. */
  readonly isLocal?: true;
  /** Set if the client completed the call while its request is still in flight. */
  readonly isPending?: true;
  /** Set if the request waits for a lock and has no result yet. */
  readonly blocked?: LockWait;
  /** What the server sends back, for `ClientLibrary.receive`. */
  readonly reply?: unknown;
}

/** Records the result of a request that was blocked. Returns the sender's continuation, which runs later. */
export type ReleaseHandler = (result: ServerResult) => () => Promise<void>;

interface LockWait {
  /** The sessions that block the request directly. */
  readonly by: readonly string[];
  whenReleased(handler: ReleaseHandler): void;
}

/** What the application gets if no reply comes: an error, or a value if the client library swallows the error. */
export type NoReply = { readonly error: Error } | { readonly value: unknown; readonly swallowed?: Error };

/** The client side of a call. */
export interface ClientLibrary {
  /** Does the client's work before sending. Returns an error if the client refuses to send. */
  prepare?(): Error | null;
  /**
   * Called at most once, when the reply arrives. Updates client state, such as the fetch position, and returns the
   * value or the Error for the application. Without it the application gets the reply.
   */
  receive?(reply: unknown): unknown;
  /** Called after the reply is recorded in the trace. */
  afterReply?(): void;
  /**
   * Whether the prepared call turned out to need no request. If so, faults and outages cannot affect it. `hasFault` says
   * whether the step injects a fault into it.
   */
  sendsNothing?(hasFault: boolean): boolean;
  /** The error that the client library throws for a failure. */
  errorFor(failure: Failure): Error;
  noReply(): NoReply;
}

/** How a simulated Kafka client handles a call that gets no reply. The times are in milliseconds. */
export interface RetryPolicy {
  /** How often it sends the request again. Waiting for a broker that is down takes no retry. */
  readonly retries: number;
  /** How long it waits for the reply to one attempt. */
  readonly requestTimeout: number;
  /** When the whole call times out. */
  readonly callTimeout: number;
  /** Whether a retry after a lost reply does the work twice. Otherwise, a retry that succeeds leaves no trace. */
  readonly duplicates: boolean;
  /** The content of the request, as plain data. */
  readonly request?: unknown;
}

/**
 * One request, ready to be sent. Its methods are the server side of the call. Every kind of operation implements this
 * interface, so that `sendWithFault` can apply the same faults to all of them.
 */
export interface ServerCall {
  readonly name: Operation;
  /** A detail for the trace, such as the statement or the event id. */
  readonly subject: string | null;
  /** The database session; SQL only. */
  readonly session?: string;
  readonly connection?: LoggedConnection;
  /** The values of the step's expressions. They distinguish the requests of one step. */
  readonly values?: readonly SqlValue[];
  readonly sql?: SentSql;
  /** Set for an external handler's statement that is exempt from faults and pauses. */
  readonly isPassive?: boolean;
  /** The current state of the sender's transactional producer, if the call goes through one. */
  readonly producerState?: ProducerState | undefined;
  /** The topic of a send that an entry's own Kafka client retries. */
  readonly retriedTopic?: string;
  /** Present if the simulated Kafka client waits for the broker, and retries. Otherwise the call is a single attempt. */
  readonly retryPolicy?: RetryPolicy | undefined;
  /** Present if the client expects no reply, as with acks=0. Returns what the application gets in any case. */
  readonly assumeSuccess?: (() => ServerResult) | undefined;
  readonly client: ClientLibrary;
  isServerDown(): boolean;
  /** The server executes the request. */
  apply(): Promise<ServerResult>;
  /** Replaces `apply` for a request whose client no longer waits for it, if `apply` would change the client's state. */
  applyAbandoned?(): Promise<ServerResult>;
  /** The server replies with this error code instead of executing the request. */
  refuse(code: string): Promise<ServerResult>;
  /** The connection breaks during this request. The server notices at `noticed`, or else at once. */
  loseConnection(noticed: Arrival | undefined): Promise<void>;
  /** Called with true when the request is delayed, and with false when it has arrived. */
  setInFlight(isInFlight: boolean): Promise<void>;
}

export function successResult(summary: OperationResult, reply?: unknown): ServerResult {
  return { failure: null, summary, reply };
}

export function failureResult(failure: Failure): ServerResult {
  return { failure, summary: null };
}

/** The result of a request that has not reached the server. */
export const unsentResult: ServerResult = { failure: null, summary: null, isLocal: true };

/** Whether the client library sends the request again after it or its reply is lost. */
export function retriesLosses({ retryPolicy }: ServerCall): boolean {
  return retryPolicy !== undefined && retryPolicy.retries > 0;
}
