import { limits } from '../../base/limits.js';
import { isoInstant } from '../../base/time.js';
import type { TableInfo } from '../../model/sql.js';
import type { StepEnded, TraceEvent } from '../../trace/event.js';
import type { PartitionState } from '../../trace/partition-state.js';
import { eventsOf, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { removedRows, touchedPartitions, touches } from '../step-facts.js';
import {
  changedFirst,
  changedRow,
  groupRows,
  headers,
  ledgerRows,
  logRows,
  replicaRows,
  type StoreRow,
  tableRows,
} from '../store-rows.js';
import { packed } from '../text/layout.js';
import { membershipTexts } from '../text/news.js';
import { fits, type GridRow, grid } from '../text/table.js';
import { visible } from '../text/visible.js';
import { indent, type Look } from './look.js';
import { type NamedTable, namedTables } from './tables.js';

const most = limits.report;
const longestChange = 24;

/** Qualifies the name only if there are several databases. */
function tableName({ databases }: WorldState, database: string, table: string): string {
  return databases.size > 1 ? `${database}.${table}` : table;
}

/** The state after a step: the rows of each changed table, and the row counts of the other tables in `databases`. */
export function storeLines(
  step: StepEvents,
  world: WorldState,
  databases: ReadonlySet<string> | null,
  look: Look,
): string[] {
  const { began, events } = step;
  if (look.options.tables === 'none') return [];
  if (look.options.tables === 'all') return allStoreLines(events, world, look);
  const committed = eventsOf(events, 'rows-committed');
  const isChanged = ({ database, table }: NamedTable) => touches(committed, database, table.info.name);
  const lines = namedTables(world, null)
    .filter(isChanged)
    .flatMap(({ database, table }) => tableLines(database, table.info.name, events, world, look));
  const sizes = namedTables(world, databases)
    .filter((table) => !isChanged(table))
    .map(({ name, table }) => look.words.size(name, table.size));
  if (eventsOf(events, 'effect-done').length > 0) lines.push(...ledgerLines(world, look));
  const isCheck = began.action === 'check';
  const summaries = [
    ...(isCheck || lines.length > 0 || events.some(mayHaveWritten)
      ? labelled(isCheck ? look.words.tables : look.words.unchanged, sizes, look)
      : []),
    ...(isCheck ? labelled('Kafka', kafkaFacts(world, look), look) : []),
    ...(isCheck || committed.length > 0 ? lagTexts(world, look).flatMap((text) => look.fact(text)) : []),
  ];
  return [...lines, ...openTransactionLines(step, world, look), ...summaries.map(look.paint.quiet)];
}

/** After such an operation, the report shows the row counts even if no table changed. */
function mayHaveWritten(event: TraceEvent): boolean {
  if (event.kind !== 'operation' || !event.sql) return false;
  return event.unit > 0 || event.name === 'commit' || event.name === 'rollback' || event.fault !== null;
}

function labelled(label: string, all: readonly string[], { wording, columns }: Look): string[] {
  const left = all.length - most.rows;
  const [first, ...rest] = [...all.slice(0, most.rows), ...(left > 0 ? [wording.furtherRows(left)] : [])];
  return first === undefined ? [] : packed([`${label}: ${first}`, ...rest], ',', indent, columns);
}

function kafkaFacts(world: WorldState, { words }: Look): string[] {
  return [...world.partitions].flatMap(([topic, logs]) => {
    const used = logs.filter(({ end }) => end > 0);
    if (used.length === 0) return [words.logSize(topic, 0)];
    const groups = [...world.groups.values()].filter((group) => group.topic === topic);
    return used.flatMap(({ partition, records }) => [
      words.logSize(used.length > 1 ? `${topic}-${partition}` : topic, records.length),
      ...groups.map(({ name }) => words.groupAt(name, world.committed(name, topic, partition))),
    ]);
  });
}

function lagTexts({ replicas, commitCounts: positions }: WorldState, { words }: Look): string[] {
  return [...replicas].flatMap(([name, { of }]) => {
    const lag = (positions.get(of) ?? 0) - (positions.get(name) ?? 0);
    return lag > 0 ? [words.lags(name, lag)] : [];
  });
}

/**
 * The transactions that the step's processes left open; a `check` step lists all open transactions. Actors need no such
 * line elsewhere, because their BEGIN and COMMIT are steps.
 */
function openTransactionLines({ began, events }: StepEvents, world: WorldState, look: Look): string[] {
  const active = new Set(eventsOf(events, 'operation').flatMap(({ actor, unit }) => (unit > 0 ? [actor] : [])));
  return openTransactions(events)
    .filter(({ session }) => began.action === 'check' || active.has(session))
    .flatMap(({ database, session, changes }) => {
      const tables = [...new Set(changes.map(({ table }) => tableName(world, database, table)))];
      return look.fact(look.words.openTransaction(session, tables.join(', '))).map(look.paint.doubtful);
    });
}

function openTransactions(events: readonly TraceEvent[]): StepEnded['uncommitted'] {
  return eventsOf(events, 'step-ended').flatMap(({ uncommitted }) => uncommitted);
}

/** Every table, the logs that `events` have changed, uncommitted rows, effects, replicas and groups. */
export function allStoreLines(events: readonly TraceEvent[], world: WorldState, look: Look): string[] {
  const touched = touchedPartitions(world, events);
  const replicas = replicaRows(world, eventsOf(events, 'rows-committed'));
  return [
    ...eventsOf(events, 'clock-advanced')
      .slice(-1)
      .flatMap(({ clock }) => look.fact(look.wording.step.clock(isoInstant(clock))).map(look.paint.quiet)),
    ...touched.slice(0, most.partitions).flatMap((log) => logLines(log, world.step, look)),
    ...countLines(touched.length - most.partitions, look.wording.furtherPartitions, look),
    ...[...world.databases].flatMap(([database, tables]) =>
      [...tables.keys()].flatMap((table) => tableLines(database, table, events, world, look)),
    ),
    ...openTransactions(events).flatMap((open) => uncommittedLines(open, world, look)),
    ...(world.ledger.length > 0 ? ledgerLines(world, look) : []),
    ...(replicas.length > 0 ? drawn(headers.replicas, replicas, look) : []),
    ...groupLines(events, world, look),
  ];
}

function tableLines(
  database: string,
  name: string,
  events: readonly TraceEvent[],
  world: WorldState,
  look: Look,
): string[] {
  const table = world.table(database, name);
  const title = tableName(world, database, name);
  const removed = removedRows(eventsOf(events, 'rows-committed'), database, name);
  const all = [...tableRows(table, world.step), ...removed.map((values): StoreRow => ({ sign: '-', values }))];
  if (all.length === 0) return look.fact(`${title}: ${look.wording.noRows}`).map(look.paint.quiet);
  const rows = withFoldedPayloads(table.info.columns, changedFirst(all, most.rows), look);
  return [
    ...look.fact(title + updateNote(database, table.info, events, look)),
    ...drawn(table.info.columns, rows, look),
    ...countLines(all.length - rows.length, look.wording.furtherRows, look),
  ];
}

/** Names the columns that a step updated. A single short change also shows `old → new`. */
function updateNote(database: string, { name, columns }: TableInfo, events: readonly TraceEvent[], look: Look): string {
  const updates = eventsOf(events, 'rows-committed')
    .flatMap((event) => (event.database === database ? event.changes : []))
    .filter(({ table, kind }) => table === name && kind === 'update');
  const notes = columns.flatMap((column, index) => {
    const [first, second] = updates.filter(({ before, after }) => before?.[index] !== after?.[index]);
    if (!first) return [];
    const change = [first.before, first.after].map((row) => look.value(row?.[index] ?? null)).join(' → ');
    return [second || change.length > longestChange ? column : `${column} ${change}`];
  });
  return notes.length === 0 ? '' : ` (${look.words.updated(notes.join(', '))})`;
}

/** Folds JSON in a `payload` column, which can take ten lines per row. `--payloads` and `--tables all` show it. */
function withFoldedPayloads(header: readonly string[], rows: readonly StoreRow[], look: Look): readonly StoreRow[] {
  const column = header.indexOf('payload');
  const { payloads, tables } = look.options;
  if (column < 0 || payloads || tables === 'all' || fits(gridRows(header, rows, look), indent, look.columns))
    return rows;
  return rows.map(({ sign, values }) => ({
    sign,
    values: values[column]?.startsWith('{') ? values.with(column, '{…}') : values,
  }));
}

function uncommittedLines(
  { database, session, changes }: StepEnded['uncommitted'][number],
  world: WorldState,
  look: Look,
): string[] {
  const title = changes.length > 0 ? look.wording.uncommitted(session) : look.words.openTransaction(session, '');
  const tables = [...new Set(changes.map(({ table }) => table))].flatMap((table) => {
    const rows = changes.filter((change) => change.table === table).map(changedRow);
    return [
      ...look.fact(tableName(world, database, table)),
      ...countLines(rows.length - most.rows, look.wording.rowsAbove, look),
      ...drawn(world.table(database, table).info.columns, rows.slice(-most.rows), look),
    ];
  });
  return [...look.fact(title).map(look.paint.doubtful), ...tables];
}

function ledgerLines(world: WorldState, look: Look): string[] {
  return [
    ...look.fact(look.wording.ledger),
    ...countLines(world.ledger.length - most.rows, look.wording.rowsAbove, look),
    ...drawn(look.words.ledgerColumns, ledgerRows(world, most.rows), look),
  ];
}

function logLines(log: PartitionState, step: number, look: Look): string[] {
  return [
    ...look.fact(`${log.topic}-${log.partition}`),
    ...countLines(log.records.length - most.records, look.wording.rowsAbove, look),
    ...drawn(headers.log, logRows(log, step, most.records), look),
  ];
}

function groupLines(events: readonly TraceEvent[], world: WorldState, look: Look): string[] {
  const { wording, paint, columns } = look;
  const all = groupRows(world, events, ({ partitions, formerPartitions }) => formerPartitions ?? partitions);
  if (all.length === 0) return world.groups.size > 0 ? look.fact(wording.nothingCommitted).map(paint.quiet) : [];
  const rows = gridRows(headers.groups, changedFirst(all, most.rows), look);
  const withoutConsumer = rows.map((row) => ({ ...row, cells: row.cells.slice(0, -1) }));
  return [
    ...look.fact(look.words.groups),
    ...grid(fits(rows, indent, columns) ? rows : withoutConsumer, indent, columns),
    ...countLines(all.length - (rows.length - 1), wording.furtherPartitions, look),
    ...membershipTexts(world, events, wording).flatMap((text) => look.fact(text, indent + 2).map(paint.quiet)),
  ];
}

function countLines(leftOut: number, text: (count: number) => string, look: Look): string[] {
  return leftOut > 0 ? look.fact(text(leftOut), indent + 2).map(look.paint.quiet) : [];
}

function drawn(header: readonly string[], rows: readonly StoreRow[], look: Look): string[] {
  return look.table(gridRows(header, rows, look));
}

function gridRows(header: readonly string[], rows: readonly StoreRow[], look: Look): GridRow[] {
  const { added, changed, removed, quiet } = look.paint;
  const paints = { '+': added, '~': changed, '-': removed };
  const body = rows.map(({ sign, values }) => {
    // Keep a row without columns visible.
    const cells = values.length === 0 ? ['()'] : values.map((value) => look.value(value));
    return sign === '' ? { cells } : { sign, cells, paint: paints[sign] };
  });
  return [{ cells: header.map(visible), paint: quiet }, ...body];
}
