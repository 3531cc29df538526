import type { Row } from '../../common/model/sql.ts';

export type QueryResult =
  /** `rows` may be truncated. `count` is the number of all rows. */
  | {
      readonly kind: 'rows';
      readonly columns: readonly string[];
      readonly rows: readonly Row[];
      readonly count: number;
    }
  | { readonly kind: 'error'; readonly code: string; readonly message: string }
  | { readonly kind: 'timeout' };

/** What the baseline had instead of the `expect` item at `index`. */
export type UnmetExpectation = { readonly index: number } & (
  | { readonly kind: 'events' | 'calls'; readonly count: number }
  /** `firstDifference` is the index of the first row that differs. */
  | (Extract<QueryResult, { kind: 'rows' }> & { readonly firstDifference: number })
  | Exclude<QueryResult, { kind: 'rows' }>
  | { readonly kind: 'unknown-column'; readonly column: string; readonly columns: readonly string[] }
  | { readonly kind: 'column-count'; readonly count: number; readonly columns: readonly string[] }
);

/** Whether the service is at fault, rather than the `expect` item. */
export const isViolation = ({ kind }: UnmetExpectation): boolean => ['events', 'calls', 'rows'].includes(kind);
