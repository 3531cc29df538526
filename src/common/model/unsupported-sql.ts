/** Why inbox-sim rejects a statement. The messages are in `src/simulator/messages`. */
export const UNSUPPORTED_SQL_CODES = [
  /** COPY needs a data stream from the client, or a file or program on the host. */
  'copy',
  /** DDL belongs in the database's definition, not in a step. */
  'schema-change',
  'temporary-table',
  'select-into',
  /** A setting that outlives the transaction. */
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
export type UnsupportedSqlCode = (typeof UNSUPPORTED_SQL_CODES)[number];

/** SQL that uses session state. Only the query of an invariant must not. */
export const SESSION_STATE_CODES: readonly UnsupportedSqlCode[] = [
  'prepared-statement',
  'cursor-with-hold',
  'session-lock',
  'sequence-memory',
];
