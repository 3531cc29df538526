/** Why inbox-sim rejects a statement. The messages are in `src/output/wording`. */
export const REFUSAL_CODES = [
  /** COPY needs a data stream from the client, or a file or program on the host. */
  'copy',
  /** DDL belongs in the database's definition, not in a step. */
  'schema-change',
  'temporary-table',
  'select-into',
  /** A setting that outlives the transaction: one backend serves all sessions. */
  'session-setting',
  /** The search path selects a session's database. */
  'search-path',
  'notification',
  'prepared-statement',
  'cursor-with-hold',
  'session-lock',
  /** `currval` and `lastval` read session state. */
  'sequence-memory',
  /** A transaction id depends on earlier runs. As a plain number or text, it cannot be recognized and renumbered. */
  'transaction-id',
  /** A session's role is fixed. Scenarios do not cover roles and privileges. */
  'role',
  'two-phase-commit',
  'library',
  'maintenance',
  /** Databases, tablespaces, the server's settings, subscriptions. */
  'server',
  'extension',
  /** A scenario's database is one schema. */
  'schema',
  'server-file',
  /** The clock of a scenario is virtual. */
  'sleep',
  'other-server',
] as const;
export type RefusalCode = (typeof REFUSAL_CODES)[number];

/**
 * Features that need session state. A step may use them, but only on a real server: in the embedded PostgreSQL, all
 * sessions share one backend.
 */
export const SERVER_ONLY = ['prepared-statement', 'cursor-with-hold', 'session-lock', 'sequence-memory'] as const;

export type ServerOnlyCode = (typeof SERVER_ONLY)[number];

export function isServerOnly(code: RefusalCode): code is ServerOnlyCode {
  return SERVER_ONLY.some((each) => each === code);
}

/** Why a statement cannot wait for a lock in the embedded PostgreSQL. */
export interface UnsupportedWait {
  readonly kind: /** A clause or setting whose effect depends on the moment, such as SKIP LOCKED. */
    | 'clause'
    | 'function'
    /** It uses a sequence before and after the wait, and another session used that sequence in between. */
    | 'sequence'
    /** A row that it may have skipped as a duplicate was changed during the wait. */
    | 'conflict'
    /** An EXCEPTION clause could catch the deadlock or the timeout that ends the wait. */
    | 'exception';
  /** The relevant SQL keywords, or the name of the table or function. */
  readonly words: string;
}
