import type { Row } from '../../../common/model/sql.ts';
import type { StepEnded, TraceEvent } from '../../trace/event.ts';
import { memberPartitions } from '../../trace/group-event.ts';
import type { PartitionState } from '../../trace/partition-state.ts';
import { changedPartitions, changesTable, removedRows, unchangedGroups } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { TableRows } from '../../trace/table-rows.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { storedLimits } from '../limits.ts';
import {
  changedRow,
  groupRows,
  headers,
  ledgerRows,
  limitRows,
  logRows,
  replicaRows,
  type StoreRow,
  tableRows,
} from '../state-rows.ts';
import { backgroundText } from '../words/background.ts';
import { storedWords as wording } from '../words/en.ts';
import { markerNames, replicaEnds } from '../words/kafka-events.ts';
import { cell, line, renderTable } from './lines.ts';

const shownCounts = storedLimits;

/** The logs, tables, effects, replicas and groups that a step changed. Signs mark the changed rows. */
export function stateLines(world: WorldState, events: readonly TraceEvent[]): string[] {
  const commits = eventsOf(events, 'rows-committed');
  const changedLogs = changedPartitions(world, events);
  const lines = changedLogs
    .slice(0, shownCounts.partitions)
    .flatMap((partition) => ['', ...logLines(partition, world.step)]);
  if (changedLogs.length > shownCounts.partitions)
    lines.push('', line(3, wording.furtherPartitions(changedLogs.length - shownCounts.partitions)));
  for (const [database, tables] of world.databases) {
    for (const [name, table] of tables) {
      if (!changesTable(commits, database, name)) continue;
      const renderedTable = tableLines(`${database}.${name}`, table, removedRows(commits, database, name), world.step);
      // An empty table takes one line. Consecutive ones get no empty line between them.
      const followsEmptyTable = lines.at(-1)?.endsWith(wording.noRows);
      lines.push(...(renderedTable.length === 1 && followsEmptyTable ? renderedTable : ['', ...renderedTable]));
    }
  }
  for (const ended of eventsOf(events, 'step-ended')) lines.push(...uncommittedLines(ended, world));
  if (eventsOf(events, 'effect-done').length > 0) {
    lines.push(
      '',
      ...titleLines(wording.ledger, world.ledger.length - shownCounts.rows),
      ...grid(headers.ledger, ledgerRows(world, shownCounts.rows)),
    );
  }
  if (world.replicas.size > 0 && commits.some(({ position }) => position !== undefined)) {
    lines.push('', ...grid(headers.replicas, replicaRows(world, commits)));
  }
  const groups = touchesGroups(events) ? groupLines(world, events) : [];
  return groups.length > 0 ? [...lines, '', ...groups] : lines;
}

/** Whether a step has changed anything that the list of groups shows. */
function touchesGroups(events: readonly TraceEvent[]): boolean {
  const kinds: readonly TraceEvent['kind'][] = [
    'record-appended',
    'marker-appended',
    'log-truncated',
    'offset-committed',
    'offset-expired',
    'group-changed',
    'assignment-changed',
  ];
  return events.some(({ kind }) => kinds.includes(kind));
}

function titleLines(title: string, omitted: number): string[] {
  return [`   ${title}`, ...(omitted > 0 ? [line(5, wording.rowsAbove(omitted))] : [])];
}

function grid(header: readonly string[], rows: readonly StoreRow[]): string[] {
  // Keep a row without columns visible.
  const markedRows = rows.map(({ sign, values }) => ({ sign, cells: values.length === 0 ? ['()'] : values.map(cell) }));
  return renderTable(3, header, markedRows);
}

function tableLines(name: string, table: TableRows, removed: readonly Row[], step: number): string[] {
  if (table.size === 0 && removed.length === 0) return [`   ${name}  ${wording.noRows}`];
  const deleted = removed.slice(-shownCounts.rows).map((values): StoreRow => ({ sign: '-', values }));
  const rows = [...tableRows(table, step).slice(-shownCounts.rows), ...deleted];
  return [...titleLines(name, table.size - shownCounts.rows), ...grid(table.info.columns, rows)];
}

/** Each session's uncommitted rows, listed separately from the committed tables. */
function uncommittedLines({ uncommitted }: StepEnded, world: WorldState): string[] {
  return uncommitted
    .filter(({ changes }) => changes.length > 0)
    .flatMap(({ database, session, changes }) => [
      '',
      line(3, wording.uncommitted(session)),
      ...[...new Set(changes.map(({ table }) => table))].flatMap((table) => {
        const tableChanges = changes.filter((change) => change.table === table).slice(-shownCounts.rows);
        return [
          `   ${database}.${table}`,
          ...grid(world.table(database, table).info.columns, tableChanges.map(changedRow)),
        ];
      }),
    ]);
}

function logLines(log: PartitionState, step: number): string[] {
  const title = `${log.topic}-${log.partition}`;
  const notes = log.replicas ? [line(5, replicaEnds(log.replicas))] : [];
  if (!log.hasTransactions) {
    const rows = logRows(log, step, shownCounts.records);
    return [...titleLines(title, log.records.length - rows.length), ...grid(headers.log, rows), ...notes];
  }
  const rows = log.latest(shownCounts.records).map((entry): StoreRow => {
    const sign = entry.step === step ? '+' : '';
    if (!('record' in entry))
      return { sign, values: [String(entry.offset), '-', `(${markerNames[entry.outcome]})`, entry.transactionalId] };
    const { record, event, transaction } = entry;
    const state = transaction ? `${transaction.id}, ${transaction.state}` : '-';
    return { sign, values: [String(record.offset), record.key, event ?? record.value, state] };
  });
  return [
    ...titleLines(title, log.records.length + log.markers.length - rows.length),
    ...grid([...headers.log, 'TRANSACTION'], rows),
    line(5, `last stable offset ${log.lastStableOffset}`),
    ...notes,
  ];
}

function groupLines(world: WorldState, events: readonly TraceEvent[]): string[] {
  const rows = groupRows(world, events, memberPartitions);
  if (rows.length === 0) return world.groups.size > 0 ? [line(3, wording.nothingCommitted)] : [];
  const shown = limitRows(rows, shownCounts.rows);
  const omitted = rows.length - shown.length;
  const notes = [
    ...(omitted > 0 ? [wording.furtherPartitions(omitted)] : []),
    ...unchangedGroups(world, events).flatMap((group) => backgroundText(group, world) ?? []),
  ];
  return [...grid(headers.groups, shown), ...notes.map((text) => line(5, text))];
}
