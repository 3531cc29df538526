import { assert, assertDefined } from '../../../common/base/assert.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import { parseRowText } from './row-text.ts';

/** The layout of a captured row. Code reads these columns by position. */
export const captureColumns = 'seq, database, relation, kind, before, after';

/** Converts captured rows to changes of `database`, in write order. */
export function toRowChanges(
  captured: readonly Row[],
  database: string,
  columnTypes: ReadonlyMap<string, readonly number[]>,
  normalize: (row: Row, types: readonly number[]) => Row,
): RowChange[] {
  const parseRow = (text: string, table: string): Row => {
    const types = assertDefined(columnTypes.get(table), `columns of ${table}`);
    // A row without columns prints as "()", which would parse as one null.
    return types.length === 0 ? [] : normalize(parseRowText(text), types);
  };
  // DELETE ... RETURNING yields rows in physical order, so sort them by `seq`.
  return captured
    .toSorted(([firstSeq], [secondSeq]) => Number(firstSeq) - Number(secondSeq))
    .map(([_seq, schema, relation, kind, before, after]) => {
      assert(schema === database, `a session of ${database} wrote to ${schema}`);
      const table = assertDefined(relation, 'relation');
      return {
        table,
        kind: assertDefined(kind, 'kind').toLowerCase() as RowChange['kind'],
        before: before == null ? null : parseRow(before, table),
        after: after == null ? null : parseRow(after, table),
      };
    });
}
