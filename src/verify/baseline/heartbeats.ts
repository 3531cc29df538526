import type { RowChange } from '../../common/model/sql.ts';
import { type BaselineRun, extractCommits } from '../model/checkpoint.ts';
import type { Table } from '../model/state.ts';

type ObservedRun = Pick<BaselineRun, 'checkpoints' | 'idleCommits'>;

/**
 * Returns the tables in which the service only keeps its own timers. It writes their rows at startup, and then either:
 * - renews a lease, such as a leader's: it updates only timestamps, in separate commits and also while idle;
 * - or notes when its periodic tasks ran, in a single row of timestamps that no input writes.
 */
export function findHeartbeatTables(first: ObservedRun, second: ObservedRun): string[] {
  const { checkpoints, idleCommits } = first;
  const commits = [...extractCommits(checkpoints.slice(1).flatMap(({ sideEffects }) => sideEffects)), ...idleCommits];
  const initialRows = (run: ObservedRun, table: string) =>
    JSON.stringify(run.checkpoints[0]?.state.tables.find(({ name }) => name === table)?.rows);
  return (checkpoints[0]?.state.tables ?? []).flatMap((table) => {
    const writesTable = (commit: readonly RowChange[]) => commit.some((change) => change.table === table.name);
    if (initialRows(first, table.name) === initialRows(second, table.name)) return [];
    const changes = commits.filter(writesTable).flat();
    const isHeartbeat = idleCommits.some(writesTable)
      ? changes.every((change) => isRenewal(change, table))
      : changes.length === 0 && isTimerRow(table);
    return isHeartbeat ? table.name : [];
  });
}

function isTimerRow({ rows, columns }: Table): boolean {
  return rows.length === 1 && columns.every(({ isKey, type }) => isKey || type.startsWith('timestamp'));
}

function isRenewal({ table, before, after }: RowChange, { name, columns }: Table): boolean {
  if (table !== name || !before || !after) return false;
  return columns.every(({ type }, index) => {
    const isRenewableTime = type.startsWith('timestamp') && Boolean(before[index]);
    return isRenewableTime || before[index] === after[index];
  });
}
