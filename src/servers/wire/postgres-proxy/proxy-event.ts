import type { Commit, CommitRule } from './commit-rule.js';
import type { ProxyLimits } from './proxy-limits.js';
import type { ConfirmRule } from './replication/confirm-rule.js';
import type { SlotState } from './replication/slot.js';

/** Why the proxy has ended a connection. `detail` is in English. */
export type ProxyRefusal =
  /** `replication` is refused on the user's server, where a slot that is left behind would fill the disk. */
  | { readonly reason: 'replication' | 'physical-replication' | 'slot-name' }
  /** The first bytes are those of another protocol, such as HTTP or TLS. */
  | { readonly reason: 'not-postgres' }
  | { readonly reason: 'broken-message'; readonly detail: string }
  | { readonly reason: 'limit'; readonly limit: keyof ProxyLimits }
  /** There are several databases, and none has this name. */
  | { readonly reason: 'unknown-database'; readonly name: string; readonly known: readonly string[] }
  /** The server has not let the session in. */
  | { readonly reason: 'server'; readonly detail: string };

interface FaultOn extends Commit {
  readonly rule: CommitRule;
  /** Whether the commit has lasted by now. The server may refuse one whose reply is to be lost or late. */
  readonly committed: boolean;
}

export interface SlotEvent {
  readonly kind: 'slot';
  /**
   * - `read`: a client has begun to stream the slot, or calls a function that reads it;
   * - `sent`: the client gets a transaction;
   * - `confirmed`: it has confirmed one or more;
   * - `lag`: its state may have changed for another reason.
   */
  readonly what: 'read' | 'sent' | 'confirmed' | 'lag' | 'gone';
  readonly slot: SlotState;
}

export type ProxyEvent =
  | SlotEvent
  | { readonly kind: 'confirm-fault'; readonly rule: ConfirmRule; readonly code?: string }
  /** `database` is the `name` of the upstream, if it has one. */
  | { readonly kind: 'login'; readonly database?: string }
  /** A prepared statement shows each time that it runs. A long text is cut. */
  | { readonly kind: 'statement'; readonly text: string; readonly database?: string }
  /** The server's own error, not that of a fault. */
  | { readonly kind: 'error'; readonly code: string; readonly message: string }
  /** A commit that wrote. It comes before the reply goes on, and before a fault of that reply. */
  | ({ readonly kind: 'committed' } & Commit)
  /** An error has the SQLSTATE that the client gets as its `code`. */
  | ({ readonly kind: 'fault'; readonly code?: string } & FaultOn)
  /** A held commit has ended, or a held reply goes on. The client may have hung up meanwhile. */
  | ({ readonly kind: 'released'; readonly clientWaits: boolean } & FaultOn)
  /** A transaction that may have changed the set of tables has ended. New tables are watched already. */
  | { readonly kind: 'tables-changed' }
  | { readonly kind: 'refused'; readonly refusal: ProxyRefusal }
  /** A bug in inbox-sim has ended one connection. */
  | { readonly kind: 'bug'; readonly error: unknown };

/** Ends one connection with a FATAL error. */
export class Refused extends Error {
  constructor(
    readonly refusal: ProxyRefusal,
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

export function brokenMessage(detail: string): Refused {
  return new Refused({ reason: 'broken-message', detail }, '08P01', detail);
}

export function noReplication(): Refused {
  const message = 'inbox-sim allows replication only on its own temporary server: omit --postgres URL';
  return new Refused({ reason: 'replication' }, '0A000', message);
}

export function pastLimit(limit: keyof ProxyLimits, value: number): Refused {
  const code = limit === 'connections' ? '53300' : '54000';
  return new Refused({ reason: 'limit', limit }, code, `inbox-sim: past the limit ${limit} = ${value}`);
}
