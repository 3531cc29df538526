/** PostgreSQL's text output of one value (UTC, ISO), or null. */
export type SqlValue = string | null;
export type Row = readonly SqlValue[];

export interface SqlResult {
  /** The command tag, such as `INSERT 0 1` or `COMMIT`. */
  readonly tag: string;
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  /**
   * The rows as PostgreSQL returned them, if `rows` is normalized (transaction ids and OIDs are renumbered). They are
   * never printed, but a later statement may take them as parameters.
   */
  readonly rawRows?: readonly Row[];
  /** Only in a driver session: the columns with their type OIDs; null if the statement returns no rows. */
  readonly typedColumns?: readonly { readonly name: string; readonly type: number }[] | null;
  /** Only in a driver session: the settings for which PostgreSQL sent ParameterStatus after the statement. */
  readonly reportedSettings?: Readonly<Record<string, string>>;
  /** Only in a driver session, and only if there are any. */
  readonly notices?: readonly SqlNotice[];
  /** Only from `describe`: the type OIDs of `$1`, `$2`, ... */
  readonly parameterTypes?: readonly number[];
}

/** An error reply from PostgreSQL. The message is for people; traces keep only the code and the constraint. */
export interface SqlFailure {
  /** SQLSTATE, five characters. */
  readonly code: string;
  readonly constraint: string | null;
  readonly message: string;
  /** The position of the error in the statement, in characters from 1; null if PostgreSQL reports none. */
  readonly position: number | null;
  /** Set if PL/pgSQL code chose the SQLSTATE with RAISE, so that it says nothing about the statement's validity. */
  readonly isRaised?: true;
  /** Additional error fields; present only in a driver session. */
  readonly fields?: ErrorFields;
  /** Only in a driver session: the notices that came before the error, if any. */
  readonly notices?: readonly SqlNotice[];
}

/** A NoticeResponse, such as that of RAISE NOTICE. */
export interface SqlNotice extends Pick<ErrorFields, 'detail' | 'hint'> {
  readonly severity: string;
  readonly code: string;
  readonly message: string;
}

/** The optional fields of PostgreSQL's ErrorResponse that drivers show to programs. */
export const ERROR_FIELDS = ['detail', 'hint', 'where', 'schema', 'table', 'column', 'dataType', 'routine'] as const;
export type ErrorFields = { readonly [Field in (typeof ERROR_FIELDS)[number]]?: string | undefined };

/** Converts {@link SqlFailure.position} (characters from 1) to an offset in `text` (UTF-16 units from 0). */
export function textOffset(text: string, position: number): number {
  let offset = 0;
  for (let character = 1; character < position && offset < text.length; character++) {
    offset += (text.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
  }
  return offset;
}

/** The row count in a command tag, such as 2 in `INSERT 0 2`; null if it has none, as in `COMMIT`. */
export function parseRowCount(tag: string): number | null {
  const match = /^(?:INSERT 0|SELECT|UPDATE|DELETE|MERGE|FETCH|MOVE|COPY) (\d+)$/.exec(tag);
  return match ? Number(match[1]) : null;
}

/**
 * How the invariants interpret a table. A `marker` row records that an event was handled (an inbox). An `effect` row is
 * the data that the handler wrote. A `source` row is the origin of an event (an outbox).
 */
export const TABLE_ROLES = ['marker', 'effect', 'source'] as const;
export type TableRole = (typeof TABLE_ROLES)[number];

export interface RoleBinding {
  readonly table: string;
  readonly role: TableRole;
  readonly eventColumn: string;
  /** A row is pending while all these columns, such as `published_at`, are NULL or have a pending value. */
  readonly pendingColumns?: readonly string[];
  /** The pending values of each column in `pendingColumns`; absent if NULL is the only one. */
  readonly pendingValues?: readonly (readonly SqlValue[])[];
  /** The consumer group that writes the table, if several groups share the database. */
  readonly group?: string;
}

export interface TableInfo {
  readonly name: string;
  readonly columns: readonly string[];
  /** The type OID of each column; for a domain, that of its base type. Default: text. */
  readonly types?: readonly number[];
  readonly binding: RoleBinding | null;
}

/** The event id in a row of a `source` table; null for other tables and for a row without one. */
export function sourceEventOf({ binding, columns }: TableInfo, row: Row | null): string | null {
  return binding?.role === 'source' ? (row?.[columns.indexOf(binding.eventColumn)] ?? null) : null;
}

/** A change of one row, committed or not. `truncate` empties the table. */
export interface RowChange {
  readonly table: string;
  readonly kind: 'insert' | 'update' | 'delete' | 'truncate';
  readonly before: Row | null;
  readonly after: Row | null;
}

export const uniqueViolation = '23505';

/** Whether a SQLSTATE means a closed connection: class 08, or the server terminated the session. */
export function closesSession(code: string): boolean {
  return code.startsWith('08') || code === '57P01' || code === '57P02' || code === '57P03';
}

/** A statement with `$1`, `$2`, ... and their values as reports print them. */
export interface SentSql {
  readonly text: string;
  readonly values: readonly SqlValue[];
}
