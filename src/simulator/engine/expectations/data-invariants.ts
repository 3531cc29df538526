import { type DataInvariantSpec, requiredColumns } from '../../invariants/data/spec.ts';
import type { DatabaseInfo } from '../../trace/event.ts';
import { ScenarioFailed, type ScenarioProblem } from '../scenario-failed.ts';

/** @throws ScenarioFailed if the invariant names a table or column that does not exist. */
export function checkInvariantColumns(spec: DataInvariantSpec, databases: readonly DatabaseInfo[]): void {
  const toError = (problem: ScenarioProblem) =>
    new ScenarioFailed(`invariants: ${spec.name}`, spec.line, problem, null);
  for (const { database, table, columns } of requiredColumns(spec)) {
    const tables = databases.find(({ name }) => name === database)?.tables ?? [];
    const knownColumns = tables.find(({ name }) => name === table)?.columns;
    if (!knownColumns) throw toError({ kind: 'no-table', table, known: tables.map(({ name }) => name) });
    const missingColumn = columns.find((name) => !knownColumns.includes(name));
    if (missingColumn !== undefined)
      throw toError({ kind: 'no-column', table, column: missingColumn, known: knownColumns });
  }
}
