import { limits } from '../../../common/base/limits.ts';
import { isoInstant } from '../../../common/base/time.ts';
import type { TableInfo } from '../../../common/model/sql.ts';
import { packItems } from '../../../common/text/layout.ts';
import { renderTextTable, tableFits } from '../../../common/text/table.ts';
import {
  changedRow,
  groupRows,
  headers,
  ledgerRows,
  limitRows,
  replicaRows,
  type StoreRow,
  tableRows,
} from '../../stored/state-rows.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formerPartitionsOf, memberPartitions } from '../../trace/group-event.ts';
import type { OpenTransaction } from '../../trace/session-history.ts';
import { changedPartitions, changesTable, removedRows, unchangedGroups } from '../../trace/step-facts.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';
import { describeRebalance } from '../../trace/wait-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { type Formatter, indent } from '../formatter.ts';
import { groupMoment } from '../narration/group-events.ts';
import type { NarratedStep } from '../narration/narrator.ts';
import { logLines, needsTable } from './log-lines.ts';
import { changedLogLines } from './log-strip.ts';
import { kafkaCounts, type StoreCount } from './store-counts.ts';
import { drawTable, gridRows, omittedNote, type ShownRow } from './store-grid.ts';
import { type NamedTable, namedTables } from './tables.ts';
import { ViolationSubjects } from './violation-subjects.ts';

const shownCounts = limits.report;
const maxChangeLength = 24;

/** Returns the table's display name, qualified with the database if there are several. */
function tableName({ databases }: WorldState, database: string, table: string): string {
  return databases.size > 1 ? `${database}.${table}` : table;
}

/**
 * Renders the state after a step: the rows of each changed table, the row counts of the other tables in `databases`,
 * and each changed Kafka log. `remarks` go directly below the rows. An empty table listed in `unusedNames` is shown only for
 * a `check` step.
 */
export function storeLines(
  step: NarratedStep,
  world: WorldState,
  databases: ReadonlySet<string> | null,
  format: Formatter,
  remarks: readonly string[],
  unusedNames: ReadonlySet<string> = new Set(),
): string[] {
  const { began, events } = step;
  const isCheck = began.action === 'check';
  const violationSubjects = new ViolationSubjects(step.violations);
  if (format.options.tables === 'none') return [...remarks];
  if (format.options.tables === 'all') return [...allStoreLines(events, world, format, violationSubjects), ...remarks];
  const commits = eventsOf(events, 'rows-committed');
  const isChanged = ({ database, table }: NamedTable) => changesTable(commits, database, table.info.name);
  const lines = namedTables(world, null)
    .filter(isChanged)
    .flatMap(({ database, table }) => tableLines(database, table.info.name, events, violationSubjects, world, format));
  const sizes = namedTables(world, databases)
    .filter((table) => !isChanged(table))
    .filter(({ table }) => isCheck || table.size > 0 || !unusedNames.has(table.info.name))
    .map(({ name, table }) => format.words.size(name, table.size));
  if (eventsOf(events, 'effect-done').length > 0) lines.push(...ledgerLines(world, violationSubjects, format));
  const logs = isCheck ? [...world.partitions.values()].flat().filter(needsTable).slice(0, shownCounts.partitions) : [];
  lines.push(...logs.flatMap((log) => logLines(log, world, violationSubjects, format)));
  const showsRowCounts = isCheck || lines.length > 0 || events.some(mayHaveWritten);
  const summaries = [
    ...(showsRowCounts ? labeledList(isCheck ? format.words.tables : format.words.unchanged, sizes, format) : []),
    ...(isCheck ? kafkaLines('Kafka', kafkaCounts(world, format), format, rebalancingFacts(events, format)) : []),
    ...(isCheck || commits.length > 0 ? lagTexts(world, format).flatMap((text) => format.item(text)) : []),
  ];
  return [
    ...lines,
    ...remarks,
    ...openTransactionLines(step, world, format),
    ...summaries.map(format.paint.quiet),
    ...changedLogLines(events, world, format),
  ];
}

/** Whether the operation may have written rows. If so, the report shows row counts even if no table changed. */
function mayHaveWritten(event: TraceEvent): boolean {
  if (event.kind !== 'operation' || !event.sql) return false;
  return event.unit > 0 || event.name === 'commit' || event.name === 'rollback' || event.fault !== null;
}

export function labeledList(label: string, items: readonly string[], { wording, columns }: Formatter): string[] {
  const omitted = items.length - shownCounts.rows;
  const [first, ...rest] = [
    ...items.slice(0, shownCounts.rows),
    ...(omitted > 0 ? [wording.furtherItems(omitted)] : []),
  ];
  return first === undefined ? [] : packItems([`${label}: ${first}`, ...rest], ',', indent, columns);
}

/** The topics and offsets before the first step; empty unless a topic has `records`. */
export function initialKafkaLines(world: WorldState, format: Formatter): string[] {
  const isEmpty = [...world.partitions.values()].flat().every(({ end }) => end === 0);
  if (isEmpty || format.options.tables === 'none') return [];
  return kafkaLines(format.words.initialKafka, kafkaCounts(world, format), format).map(format.paint.quiet);
}

function rebalancingFacts(events: readonly TraceEvent[], { language }: Formatter): string[] {
  const [ended] = eventsOf(events, 'step-ended');
  return [...(ended?.rebalances ?? [])].map(([group, time]) => describeRebalance(group, time)[language]);
}

/** Renders the status lines for `--step`. */
export function countLines(counts: readonly StoreCount[], format: Formatter): string[] {
  const tables = counts.flatMap(({ log, text }) => (log === null ? text : []));
  return [...labeledList(format.words.tables, tables, format), ...kafkaLines('Kafka', counts, format)];
}

/** Renders a list for each partition that has records. Empty topics and `extraItems` follow the last list. */
function kafkaLines(
  label: string,
  counts: readonly StoreCount[],
  format: Formatter,
  extraItems: readonly string[] = [],
): string[] {
  const byLog = new Map<string, string[]>();
  for (const { log, text } of counts) {
    if (log) byLog.set(log, [...(byLog.get(log) ?? []), text]);
  }
  const lists = [...byLog.values()].slice(0, shownCounts.partitions);
  const emptyTopics = counts.filter(({ log }) => log === '').map(({ text }) => text);
  const lastList = [...(lists.pop() ?? []), ...emptyTopics, ...extraItems];
  return [
    ...[...lists, lastList].flatMap((texts) => labeledList(label, texts, format)),
    ...omittedNote(byLog.size - shownCounts.partitions, format.wording.furtherPartitions, format),
  ];
}

export function lagTexts({ replicas, commitCounts }: WorldState, { words }: Formatter): string[] {
  return [...replicas].flatMap(([name, { of: primary }]) => {
    const lag = (commitCounts.get(primary) ?? 0) - (commitCounts.get(name) ?? 0);
    return lag > 0 ? [words.replicaLag(name, lag)] : [];
  });
}

/**
 * Lists the transactions that the step's processes left open. Omits those of actors, whose BEGIN and COMMIT already
 * appear as steps. A `check` step lists every open transaction.
 */
function openTransactionLines({ began, events }: StepEvents, world: WorldState, format: Formatter): string[] {
  const activeProcesses = new Set(
    eventsOf(events, 'operation').flatMap(({ actor, unit }) => (unit > 0 ? [actor] : [])),
  );
  return openTransactions(events)
    .filter(({ session }) => began.action === 'check' || activeProcesses.has(session))
    .flatMap(({ database, session, changes }) => {
      const tables = [...new Set(changes.map(({ table }) => tableName(world, database, table)))];
      return format.item(format.words.openTransaction(session, tables.join(', '))).map(format.paint.warning);
    });
}

function openTransactions(events: readonly TraceEvent[]): readonly OpenTransaction[] {
  return eventsOf(events, 'step-ended').flatMap(({ uncommitted }) => uncommitted);
}

/** Every table, the logs that `events` have changed, uncommitted rows, effects, replicas and groups. */
export function allStoreLines(
  events: readonly TraceEvent[],
  world: WorldState,
  format: Formatter,
  violationSubjects = new ViolationSubjects([]),
  transactions = openTransactions(events),
): string[] {
  const changedLogs = changedPartitions(world, events);
  const replicas = replicaRows(world, eventsOf(events, 'rows-committed'));
  return [
    ...eventsOf(events, 'clock-advanced')
      .slice(-1)
      .flatMap(({ clock }) => format.item(format.wording.step.clock(isoInstant(clock))).map(format.paint.quiet)),
    ...changedLogs.slice(0, shownCounts.partitions).flatMap((log) => logLines(log, world, violationSubjects, format)),
    ...omittedNote(changedLogs.length - shownCounts.partitions, format.wording.furtherPartitions, format),
    ...[...world.databases].flatMap(([database, tables]) =>
      [...tables.keys()].flatMap((table) => tableLines(database, table, events, violationSubjects, world, format)),
    ),
    ...transactions.flatMap((transaction) => uncommittedLines(transaction, world, format)),
    ...(world.ledger.length > 0 ? ledgerLines(world, violationSubjects, format) : []),
    ...(replicas.length > 0 ? drawTable(headers.replicas, replicas, format) : []),
    ...groupLines(events, world, format),
  ];
}

function tableLines(
  database: string,
  name: string,
  events: readonly TraceEvent[],
  violationSubjects: ViolationSubjects,
  world: WorldState,
  format: Formatter,
): string[] {
  const table = world.table(database, name);
  const title = tableName(world, database, name);
  const removed = removedRows(eventsOf(events, 'rows-committed'), database, name);
  const allRows = [...tableRows(table, world.step), ...removed.map((values): StoreRow => ({ sign: '-', values }))];
  if (allRows.length === 0) return format.item(`${title}: ${format.wording.noRows}`).map(format.paint.quiet);
  const markedRows = limitRows(allRows, shownCounts.rows).map((row) => ({
    ...row,
    isViolating: row.sign !== '' && violationSubjects.hasRow(database, name, row.values),
  }));
  const rows = withFoldedPayloads(table.info.columns, markedRows, format);
  return [
    ...format.item(title + updateNote(database, table.info, events, format)),
    ...drawTable(table.info.columns, rows, format),
    ...omittedNote(allRows.length - rows.length, format.wording.furtherItems, format),
  ];
}

/** Names the columns that a step updated. A single short change also shows `old → new`. */
function updateNote(
  database: string,
  { name, columns }: TableInfo,
  events: readonly TraceEvent[],
  format: Formatter,
): string {
  const updates = eventsOf(events, 'rows-committed')
    .flatMap((event) => (event.database === database ? event.changes : []))
    .filter(({ table, kind }) => table === name && kind === 'update');
  const notes = columns.flatMap((column, index) => {
    const [first, second] = updates.filter(({ before, after }) => before?.[index] !== after?.[index]);
    if (!first) return [];
    const change = [first.before, first.after].map((row) => format.inlineValue(row?.[index] ?? null)).join(' → ');
    const showsValues = !second && change.length <= maxChangeLength;
    return [showsValues ? `${column} ${change}` : column];
  });
  return notes.length === 0 ? '' : ` (${format.words.updated(notes.join(', '))})`;
}

/** Folds JSON in a `payload` column, which can take ten lines per row. `--payloads` and `--tables all` show it. */
function withFoldedPayloads(
  header: readonly string[],
  rows: readonly ShownRow[],
  format: Formatter,
): readonly ShownRow[] {
  const column = header.indexOf('payload');
  const { payloads, tables } = format.options;
  if (column < 0 || payloads || tables === 'all') return rows;
  if (tableFits(gridRows(header, rows, format), indent, format.columns)) return rows;
  return rows.map(({ values, ...row }) => ({
    ...row,
    values: values[column]?.startsWith('{') ? values.with(column, '{…}') : values,
  }));
}

export function uncommittedLines(
  { database, session, changes }: OpenTransaction,
  world: WorldState,
  format: Formatter,
): string[] {
  const title = changes.length > 0 ? format.wording.uncommitted(session) : format.words.openTransaction(session, '');
  const tables = [...new Set(changes.map(({ table }) => table))].flatMap((table) => {
    const rows = changes.filter((change) => change.table === table).map(changedRow);
    return [
      ...format.item(tableName(world, database, table)),
      ...omittedNote(rows.length - shownCounts.rows, format.wording.rowsAbove, format),
      ...drawTable(world.table(database, table).info.columns, rows.slice(-shownCounts.rows), format),
    ];
  });
  return [...format.item(title).map(format.paint.warning), ...tables];
}

function ledgerLines(world: WorldState, violationSubjects: ViolationSubjects, format: Formatter): string[] {
  const lastRows = ledgerRows(world, shownCounts.rows);
  const firstCallIndex = world.ledger.length - lastRows.length;
  const rows = lastRows.map((row, index) => ({
    ...row,
    isViolating: row.sign !== '' && violationSubjects.hasCall(firstCallIndex + index),
  }));
  return [
    ...format.item(format.wording.externalCalls),
    ...omittedNote(world.ledger.length - shownCounts.rows, format.wording.rowsAbove, format),
    ...drawTable(format.words.externalCallColumns, rows, format),
  ];
}

function groupLines(events: readonly TraceEvent[], world: WorldState, format: Formatter): string[] {
  const { wording, paint, columns } = format;
  const allRows = groupRows(world, events, (member, topic) => [
    ...formerPartitionsOf(member, topic),
    ...(member.formerPartitions ? [] : memberPartitions(member, topic)),
  ]);
  if (allRows.length === 0) return world.groups.size > 0 ? format.item(wording.nothingCommitted).map(paint.quiet) : [];
  const shownRows = limitRows(allRows, shownCounts.rows);
  const rows = gridRows(headers.groups, shownRows, format);
  const withoutConsumer = rows.map((row) => ({ ...row, cells: row.cells.slice(0, -1) }));
  return [
    ...format.item(format.words.groups),
    ...renderTextTable(tableFits(rows, indent, columns) ? rows : withoutConsumer, indent, columns),
    ...omittedNote(allRows.length - shownRows.length, wording.furtherPartitions, format),
    ...unchangedGroups(world, events).flatMap((group) =>
      groupMoment(group)
        .brief(format)
        .flatMap(({ text }) => format.item(text, indent + 2).map(paint.quiet)),
    ),
  ];
}
