import type { LogRecord } from '../common/model/record.js';

/** All that a service has left behind at one moment. */
export interface State {
  /** By name. A partitioned table has the rows of its partitions, which are not listed. */
  readonly tables: readonly Table[];
  /** The records that the service has produced, in the order of their arrival. The input is not among them. */
  readonly records: readonly LogRecord[];
  /** The calls that a stub has executed, in order. One that met a lost request or an error is not among them. */
  readonly calls: readonly Call[];
  /** The rows that the service has deleted since the first input, as they last were. */
  readonly deleted: readonly { readonly table: string; readonly row: readonly (string | null)[] }[];
  readonly period: Period;
}

/** From the start of a run to its last change, in milliseconds since 1970. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** By how much a run has begun higher than the others. */
export interface Shift {
  readonly offsets: number;
  /** `last` is the last value before the input. A value is higher by one of `steps`, which no other sequence has. */
  readonly sequences: readonly { readonly name: string; readonly last: bigint; readonly steps: readonly number[] }[];
}

export interface Table {
  /** With its schema, unless that is `public`. */
  readonly name: string;
  readonly columns: readonly Column[];
  /** PostgreSQL's text output, in UTC, in the order of the primary key. */
  readonly rows: readonly (readonly (string | null)[])[];
}

export interface Column {
  readonly name: string;
  /** The name in `pg_type`, of the base type for a domain: `int8`, `timestamptz`. `enum` for any enum. */
  readonly type: string;
  readonly isKey: boolean;
  /** The sequence of an identity column or of a default with `nextval`. */
  readonly sequence: string | null;
  readonly references: { readonly table: string; readonly column: string } | null;
}

export interface Call {
  readonly stub: string;
  readonly method: string;
  /** With the query. */
  readonly path: string;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}
