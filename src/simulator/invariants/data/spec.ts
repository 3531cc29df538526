/** Built-in invariants that take the tables and fields to compare. A custom invariant may have the same name. */
export const DATA_INVARIANTS = ['copy-matches-source', 'once-per-fact', 'counter-matches-events'] as const;
export type DataInvariantKind = (typeof DATA_INVARIANTS)[number];

/** The keys whose value is a table, for which the editor offers the declared ones. */
export const tableKeys: Readonly<Record<DataInvariantKind, readonly string[]>> = {
  'copy-matches-source': ['copy', 'source'],
  'once-per-fact': ['table'],
  'counter-matches-events': [],
};

export interface TableRef {
  readonly database: string;
  readonly table: string;
}

/** A column of the checked table, and the source's column or the event's field that it comes from. */
export interface ColumnPair {
  readonly column: string;
  readonly from: string;
}

interface Declaration<Kind extends DataInvariantKind> {
  readonly kind: Kind;
  /** The name in reports and in `violates`. */
  readonly name: string;
  readonly line: number;
}

export interface CopySpec extends Declaration<'copy-matches-source'> {
  readonly copy: TableRef;
  readonly source: TableRef | { readonly topic: string };
  readonly key: readonly ColumnPair[];
  /** The columns to compare; null compares all columns that both sides have. */
  readonly columns: readonly ColumnPair[] | null;
  readonly version: string | null;
  readonly allowsMissing: boolean;
}

export interface FactSpec extends Declaration<'once-per-fact'> {
  readonly target: TableRef | { readonly effect: string } | { readonly output: string };
  readonly fact: readonly string[];
  /** The facts that must be handled. If null, a fact may have no row, call or record. */
  readonly source: FactSource | null;
  /** The endpoint whose acknowledged requests must have a row, and the fields that identify a fact in a request. */
  readonly requests: { readonly endpoint: string; readonly fields: readonly string[] } | null;
  /** Whether a call counts even if the service ignored it because of its idempotency key. */
  readonly countsRepeats: boolean;
}

/** The topic whose facts must all be handled, and the fields that identify a fact in its events. */
export interface FactSource {
  readonly topic: string;
  readonly fields: readonly string[];
}

export interface CounterSpec extends Declaration<'counter-matches-events'> {
  readonly counter: TableRef & { readonly column: string };
  readonly topic: string;
  readonly key: readonly ColumnPair[];
  /** If `add` and `subtract` are both null, each event adds 1. */
  readonly add: string | null;
  readonly subtract: string | null;
}

export type DataInvariantSpec = CopySpec | FactSpec | CounterSpec;

export function tableName({ database, table }: TableRef): string {
  return `${database}.${table}`;
}

/** The tables that the declaration names, each with the columns that it must have. */
export function requiredColumns(spec: DataInvariantSpec): (TableRef & { readonly columns: readonly string[] })[] {
  switch (spec.kind) {
    case 'copy-matches-source': {
      const pairs = [...spec.key, ...(spec.columns ?? [])];
      const copy = { ...spec.copy, columns: pairs.map(({ column }) => column) };
      const columns = [...pairs.map(({ from }) => from), ...(spec.version === null ? [] : [spec.version])];
      return 'table' in spec.source ? [copy, { ...spec.source, columns }] : [copy];
    }
    case 'once-per-fact':
      return 'table' in spec.target ? [{ ...spec.target, columns: spec.fact }] : [];
    case 'counter-matches-events':
      return [{ ...spec.counter, columns: [spec.counter.column, ...spec.key.map(({ column }) => column)] }];
  }
}
