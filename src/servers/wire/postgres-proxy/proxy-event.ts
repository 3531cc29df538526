import { sqlState } from '../postgres-framing/sql-state.ts';
import type { TlsRejection } from '../tls/tls-rejection.ts';
import type { Commit, CommitRule } from './commit-rule.ts';
import type { ProxyLimits } from './proxy-limits.ts';
import type { ConfirmRule } from './replication/confirm-rule.ts';
import type { SlotState } from './replication/slot.ts';

/** Why the proxy closed a connection. `detail` is in English. */
export type ProxyRejection =
  | TlsRejection
  /** Replication is rejected on the user's server, where a leftover slot would fill the disk. */
  | { readonly reason: 'replication' | 'physical-replication' | 'slot-name' }
  /** The client uses another protocol, such as HTTP. */
  | { readonly reason: 'not-postgres' }
  | { readonly reason: 'broken-message'; readonly detail: string }
  | { readonly reason: 'limit'; readonly limit: keyof ProxyLimits }
  /** There are several databases, and none has this name. */
  | { readonly reason: 'unknown-database'; readonly name: string; readonly known: readonly string[] }
  /** The server rejected the login. */
  | { readonly reason: 'server'; readonly detail: string };

interface FaultContext extends Commit {
  readonly rule: CommitRule;
  /**
   * Whether the transaction is committed at this point. The server may still reject a commit whose reply is to be lost
   * or delayed.
   */
  readonly committed: boolean;
}

export interface SlotEvent {
  readonly kind: 'slot';
  /**
   * - `read`: a client started streaming from the slot, or called a function that reads it;
   * - `sent`: a transaction was sent to the client;
   * - `confirmed`: the client confirmed one or more transactions;
   * - `lag`: the slot's state may have changed for another reason.
   */
  readonly what: 'read' | 'sent' | 'confirmed' | 'lag' | 'gone';
  readonly slot: SlotState;
}

/** The SQL of a statement, and its non-NULL parameter values. */
export interface SentStatement {
  readonly text: string;
  readonly parameters: readonly Buffer[];
}

export type ProxyEvent =
  | SlotEvent
  | { readonly kind: 'confirm-fault'; readonly rule: ConfirmRule; readonly code?: string }
  /** `database` is the `name` of the upstream, if it has one. */
  | { readonly kind: 'login'; readonly database?: string; readonly clientPort?: number | undefined }
  /** A prepared statement is reported on every execution. Long text is truncated. */
  | { readonly kind: 'statement'; readonly text: string; readonly database?: string }
  /**
   * A real server error, not an injected one. `lastSent` is the session's latest statement. In a pipeline, an earlier one
   * may have caused the error.
   */
  | { readonly kind: 'error'; readonly code: string; readonly message: string; readonly lastSent: SentStatement }
  /**
   * A commit that wrote rows. It is reported before the reply is forwarded, and before any fault on that reply. A
   * prepared transaction has no `clientPort`.
   */
  | ({ readonly kind: 'committed'; readonly clientPort?: number | undefined } & Commit)
  /** For an injected error, `code` is the SQLSTATE that the client receives. */
  | ({ readonly kind: 'fault'; readonly code?: string } & FaultContext)
  /** A held commit finished, or a held reply was released. The client may have disconnected in the meantime. */
  | ({ readonly kind: 'released'; readonly clientWaits: boolean } & FaultContext)
  /** A transaction that may have changed the set of tables ended. Any new tables are already being watched. */
  | { readonly kind: 'tables-changed' }
  | { readonly kind: 'refused'; readonly rejection: ProxyRejection }
  /** An internal error in inbox-sim closed one connection. */
  | { readonly kind: 'bug'; readonly error: unknown };

/** Thrown to close one connection with a FATAL error. */
export class ConnectionRejected extends Error {
  readonly rejection: ProxyRejection;
  readonly code: string;

  constructor(rejection: ProxyRejection, code: string, message: string) {
    super(message);
    this.rejection = rejection;
    this.code = code;
  }
}

export function brokenMessage(detail: string): ConnectionRejected {
  return new ConnectionRejected({ reason: 'broken-message', detail }, sqlState.protocolViolation, detail);
}

export function noReplication(): ConnectionRejected {
  const message = 'inbox-sim allows replication only on its own temporary server: omit --postgres URL';
  return new ConnectionRejected({ reason: 'replication' }, sqlState.featureNotSupported, message);
}

export function limitExceeded(limit: keyof ProxyLimits, value: number): ConnectionRejected {
  const code = limit === 'connections' ? sqlState.tooManyConnections : sqlState.programLimitExceeded;
  return new ConnectionRejected({ reason: 'limit', limit }, code, `inbox-sim: past the limit ${limit} = ${value}`);
}
