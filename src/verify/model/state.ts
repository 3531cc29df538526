import type { LogRecord } from '../../common/model/record.ts';

/** The observable state of a service at one moment: its tables, produced records and external calls. */
export interface State {
  /**
   * The tables, sorted by name. A partitioned table includes the rows of its partitions, which are not listed
   * separately.
   */
  readonly tables: readonly Table[];
  /** The records that the service produced, in arrival order. Input records are excluded. */
  readonly records: readonly LogRecord[];
  /** The calls that the stubs executed, in order. Calls that were dropped or failed by a fault are excluded. */
  readonly calls: readonly Call[];
  /** The last version of each row that the service deleted since the first input. */
  readonly deleted: readonly { readonly table: string; readonly row: readonly (string | null)[] }[];
  readonly period: Period;
}

/** The time span from the start of a run to its last state change, in Unix milliseconds. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** How far a run's offsets and sequences were advanced before its first input. */
export interface Shift {
  readonly offsets: number;
  /**
   * `last` is the last value before the input. Later values are shifted by one of `steps`, which are unique to the
   * sequence.
   */
  readonly sequences: readonly { readonly name: string; readonly last: bigint; readonly steps: readonly number[] }[];
}

export interface Table {
  /** The table name, schema-qualified unless it is in `public`. */
  readonly name: string;
  readonly columns: readonly Column[];
  /** The rows in PostgreSQL's text format, with times in UTC, sorted by primary key. */
  readonly rows: readonly (readonly (string | null)[])[];
}

export interface Column {
  readonly name: string;
  /** The `pg_type` name, such as `int8` or `timestamptz`. A domain has its base type, and every enum is `enum`. */
  readonly type: string;
  readonly isKey: boolean;
  /** Whether the column is part of a unique index, including the primary key. */
  readonly isUnique?: boolean;
  /** The sequence behind an identity column or a `nextval` default. */
  readonly sequence: string | null;
  readonly references: { readonly table: string; readonly column: string } | null;
}

export interface Call {
  readonly stub: string;
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  /** The headers, with lowercase names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export function withoutRows(tables: readonly Table[], omitted: State['deleted']): readonly Table[] {
  return tables.map((table) => {
    const texts = omitted.flatMap(({ table: name, row }) => (name === table.name ? JSON.stringify(row) : []));
    return texts.length > 0
      ? { ...table, rows: table.rows.filter((row) => !texts.includes(JSON.stringify(row))) }
      : table;
  });
}
