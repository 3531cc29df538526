/** Why a statement is not taken. Each code is worded in the report, in each language. */
export const REFUSAL_CODES = [
  /** It wants data that nobody sends, or a file or program of the machine. */
  'copy',
  /** The schema belongs to the definition of the database. */
  'schema-change',
  'temporary-table',
  'select-into',
  /** A setting that outlives the transaction: one backend serves all sessions. */
  'session-setting',
  /** The search path is what a session knows its database by. */
  'search-path',
  'notification',
  'prepared-statement',
  'cursor-with-hold',
  'session-lock',
  /** `currval` and `lastval`: what a session remembers of a sequence. */
  'sequence-memory',
  /** A transaction id as a plain number or text, which looks like anybody's and depends on what ran before. */
  'transaction-id',
  /** A session has one role for good; roles and their rights are no part of a scenario. */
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

/** What belongs to a session. A step may have it, and only a real server can give it: the embedded one has one session for all. */
export const SERVER_ONLY: readonly RefusalCode[] = [
  ...(['prepared-statement', 'cursor-with-hold', 'session-lock', 'sequence-memory'] as const),
];

/** What in a statement keeps it from waiting in the embedded PostgreSQL. */
export interface WaitObstacle {
  readonly kind:
    | 'statement'
    /** A clause that brings in another table. */
    | 'clause'
    /** A subquery that cannot stand alone. */
    | 'query'
    | 'function'
    /** Triggers, rules or partitions. */
    | 'table'
    | 'view'
    /** OFFSET or WITH TIES. */
    | 'range'
    /** An INSERT of several rows whose numbers would come out differently. */
    | 'sequence'
    /** The row that a foreign key refers to was replaced during the wait. */
    | 'parent'
    /** FOR KEY SHARE of a row that was updated during the wait. */
    | 'key-share'
    | 'no-key'
    | 'key-column'
    /** It comes to several rows, and the one that it waits for is not the first. */
    | 'rows';
  /** The words of the statement, or the name of the table or column. */
  readonly words: string;
}
