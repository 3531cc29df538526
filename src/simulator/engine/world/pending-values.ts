import { assert } from '../../../common/base/assert.ts';
import type { RoleBinding, SqlValue } from '../../../common/model/sql.ts';
import type { Database } from '../../../servers/postgres/database.ts';
import { identifier, literal } from '../../../servers/postgres/sql/quote.ts';
import { quoteTable } from '../../../servers/postgres/table.ts';
import type { DatabaseSpec } from '../../scenario/setup.ts';
import { ScenarioFailed } from '../scenario-failed.ts';

/**
 * Has PostgreSQL cast the binding's pending values to their column types, so that `false` becomes `f`.
 * @throws ScenarioFailed if a value is invalid for its column, such as a misspelled enum label.
 */
export async function withTypedPendingValues(
  binding: RoleBinding,
  { name, line, schema }: DatabaseSpec,
  database: Database,
): Promise<RoleBinding> {
  const { table, pendingColumns = [], pendingValues } = binding;
  if (!pendingValues) return binding;
  const session = database.session('pending values');
  const typedValues: SqlValue[][] = [];
  try {
    for (const [index, column] of pendingColumns.entries()) {
      const values = (pendingValues[index] ?? []).map((value) => (value === null ? 'NULL' : literal(value)));
      // The empty first SELECT gives the union the column's type.
      const selects = [
        `SELECT ${identifier(column)} FROM ${quoteTable(table, schema.kind === 'custom' ? schema.sql : '')} WHERE false`,
        ...values,
      ];
      const { answer } = await session.execute(selects.join(' UNION ALL SELECT '));
      if (answer.kind === 'error') {
        const problem = { kind: 'postgres', message: answer.failure.message } as const;
        throw new ScenarioFailed(`databases: ${name}: roles: pending: ${column}`, line, problem, null);
      }
      assert(answer.kind === 'done', 'a query is blocked before the first step');
      typedValues.push(answer.result.rows.map(([value = null]) => value));
    }
  } finally {
    await session.close();
  }
  return { ...binding, pendingValues: typedValues };
}
