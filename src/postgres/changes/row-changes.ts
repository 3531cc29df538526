import { assert, present } from '../../base/assert.js';
import type { Row, RowChange } from '../../model/sql.js';

/** Converts rows of the capture table to changes of `database`, in write order. */
export function toRowChanges(
  captured: readonly Row[],
  database: string,
  parseRow: (text: string, table: string) => Row,
): RowChange[] {
  // DELETE ... RETURNING yields rows in physical order, so sort them by `seq`.
  return captured
    .toSorted(([first], [second]) => Number(first) - Number(second))
    .map(([, schema, relation, kind, before, after]) => {
      assert(schema === database, `a session of ${database} wrote to ${schema}`);
      const table = present(relation, 'relation');
      return {
        table,
        kind: present(kind, 'kind').toLowerCase() as RowChange['kind'],
        before: before == null ? null : parseRow(before, table),
        after: after == null ? null : parseRow(after, table),
      };
    });
}
