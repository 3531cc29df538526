import type { Row, SqlValue } from '../../model/sql.js';
import type { Backend } from '../pglite/backend.js';
import { identifier } from '../sql/quote.js';
import type { TableFacts } from './table-facts.js';
import { type RowsForm, withUsedParameters } from './waiting-form.js';

/** The rows that a statement finds now, in its order: the `ctid` of each, then its key. */
export function findRows(
  backend: Backend,
  form: RowsForm,
  { key }: TableFacts,
  parameters: readonly SqlValue[],
): readonly Row[] {
  // Under its own name a column would take the table's place in ORDER BY, and 10 would sort before 2.
  const columns = ['ctid', ...key.map(identifier)].map((column) => `${form.alias}.${column}::text AS "inbox_sim key"`);
  const { text, values } = withUsedParameters(form.rowsQuery(columns.join(', ')), parameters);
  return backend.runInternal(text, values).rows.map((row) => row.slice(-columns.length));
}
