import { isSqlOperation, type Outcome } from '../../common/model/names.ts';
import { type LogRecord, recordName } from '../../common/model/record.ts';
import type { TableRole } from '../../common/model/sql.ts';
import { decodeHistoryEvent } from '../programs/history/repository.ts';
import type { DatabaseInfo, OperationDone, RecordRef, RunNote, TraceEvent } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import { columnType, type ValueType } from '../trace/values/value-type.ts';

/** What a history consumer did with one record. */
export interface Delivery {
  readonly process: string;
  readonly record: RecordRef;
  readonly key: string | null;
  /** True if the topic carries ticket events and this record is not one. */
  readonly isInvalid: boolean;
  /** The step of the delivery's last statement or outcome. */
  step: number;
  /** The last trace event of each SQL statement, in the order of sending. */
  readonly statements: OperationDone[];
  /** The statements that an external handler sent after reporting its outcome and before its next record. */
  readonly statementsAfterAnswer: OperationDone[];
  /** The rows that each commit inserted. */
  readonly commits: (readonly StoredRow[])[];
  /** Whether the delivery committed different values for an existing `effect` row. */
  changesRow: boolean;
  /** Whether the delivery deleted an `effect` row without replacing it. */
  deletesRow: boolean;
  /** The reported outcome; null if the process never reported one. */
  outcome: Outcome | null;
  /** Set if an external handler exited instead of answering. */
  hasExited?: true;
  /** Set if the transaction was still open when the engine stopped waiting for an external handler's cleanup. */
  leavesTransactionOpen?: true;
  /** How many statements preceded a ROLLBACK on a connection without a transaction; absent if there was none. */
  strayRollbackAfter?: number;
  /** Whether the event had an `effect` row at the time of the fetch. */
  readonly wasStored: boolean;
  /** How many `effect` rows had been inserted for the event at the time of the outcome. */
  storedRows: number;
}

interface StoredRow {
  readonly database: string;
  readonly role: TableRole;
  readonly event: string | null;
  readonly eventType: ValueType;
  readonly change: 'insert' | 'update' | 'delete';
}

type IgnoredKind =
  | RunNote['kind']
  | 'world-began'
  | 'process'
  | 'session-ended'
  | 'clock-advanced'
  | 'record-queued'
  | 'log-start-moved'
  | 'log-truncated'
  | 'partitions-added'
  | 'offset-committed'
  | 'offset-expired'
  | 'effect-done'
  | 'broker-changed'
  | 'position-moved'
  | 'assignment-changed'
  | 'group-changed'
  | 'member-removed'
  | 'membership-lost'
  | 'log-compacted'
  | 'replicas-changed'
  | 'transaction-began'
  | 'transaction-changed'
  | 'marker-appended'
  | 'offset-pending'
  | 'pause-changed'
  | 'commit-refused';

/** Extracts the deliveries to `history` processes from a trace, in fetch order. */
export function extractDeliveries(trace: readonly TraceEvent[]): Delivery[] {
  const worldStart = trace.find((event) => event.kind === 'world-began');
  const consumers = new Map(
    worldStart?.processes.filter((process) => process.program === 'history').map((process) => [process.name, process]),
  );
  const deliveries: Delivery[] = [];
  const currentDeliveries = new Map<string, Delivery>();
  const records = new Map<string, LogRecord>();
  const hasTickets = trace.some(
    (event) => event.kind === 'record-appended' && isTicketEvent(event.record.value, event.event),
  );
  const rowCounts = new Map<string, number>();
  const rowCount = (process: string, { event }: RecordRef) =>
    rowCounts.get(`${consumers.get(process)?.database} ${event}`) ?? 0;
  let step = 0;
  // Committed rows precede the event of the statement that committed them.
  let committedRows: readonly StoredRow[] = [];
  for (const event of trace) {
    if (event.kind === 'step-began') {
      step = event.step;
      committedRows = [];
    } else if (event.kind === 'record-appended') {
      records.set(recordName(event.record), event.record);
    } else if (event.kind === 'rows-committed') {
      committedRows = changedRows(event, worldStart?.databases ?? []);
      for (const row of committedRows.filter(({ role, change }) => role === 'effect' && change === 'insert')) {
        const key = `${row.database} ${row.event}`;
        rowCounts.set(key, (rowCounts.get(key) ?? 0) + 1);
      }
    } else if (event.kind === 'operation') {
      const process = event.actor;
      const [record] = event.name === 'fetch' && consumers.has(process) ? fetchedRecords(event) : [];
      if (record) {
        const { key = null, value = null } = records.get(recordName(record)) ?? {};
        const isInvalid = hasTickets && !isTicketEvent(value, record.event);
        const wasStored = rowCount(process, record) > 0;
        const delivery = { process, record, key, isInvalid, wasStored, step, ...emptyDeliveryFields() };
        deliveries.push(delivery);
        currentDeliveries.set(process, delivery);
      }
      const delivery = currentDeliveries.get(process);
      if (delivery && isSqlOperation(event.name)) addStatement(delivery, event, committedRows, step);
      committedRows = [];
    } else if (event.kind === 'program-failed' && event.problem.kind === 'exited') {
      const delivery = currentDeliveries.get(event.process);
      if (delivery) delivery.hasExited = true;
    } else if (event.kind === 'transaction-left-open') {
      const delivery = currentDeliveries.get(event.process);
      if (delivery) delivery.leavesTransactionOpen = true;
    } else if (event.kind === 'stray-rollback') {
      const delivery = currentDeliveries.get(event.process);
      if (delivery) delivery.strayRollbackAfter = delivery.statements.length;
    } else if (event.kind === 'concluded') {
      const storedRows = rowCount(event.process, event.record);
      const delivery = currentDeliveries.get(event.process);
      if (delivery) Object.assign(delivery, { step, outcome: event.outcome, storedRows });
    } else event.kind satisfies IgnoredKind;
  }
  return deliveries;
}

function emptyDeliveryFields() {
  return {
    statements: [],
    statementsAfterAnswer: [],
    commits: [],
    changesRow: false,
    deletesRow: false,
    outcome: null,
    storedRows: 0,
  };
}

function isTicketEvent(value: string | null, event: string | null): boolean {
  try {
    const { changedAt } = decodeHistoryEvent(value, event ?? undefined);
    // The decoder accepts any text as a timestamp, so require at least a digit.
    return /\d/.test(changedAt);
  } catch {
    return false;
  }
}

function addStatement(
  delivery: Delivery,
  event: OperationDone,
  committedRows: readonly StoredRow[],
  step: number,
): void {
  if (delivery.outcome !== null) {
    delivery.statementsAfterAnswer.push(event);
    return;
  }
  const index = delivery.statements.findIndex(({ id }) => id === event.id);
  // A request from before a crash can arrive during the next delivery.
  if (index < 0 && event.arrived) return;
  if (index < 0) delivery.statements.push(event);
  else delivery.statements[index] = event;
  delivery.step = step;
  const effectRows = (changeKind: StoredRow['change']) =>
    committedRows.filter((row) => row.role === 'effect' && row.change === changeKind);
  delivery.changesRow ||= effectRows('update').length > 0;
  delivery.deletesRow ||= effectRows('delete').some(
    ({ event }) => !effectRows('insert').some((row) => row.event === event),
  );
  const inserted = committedRows.filter(({ change }) => change === 'insert');
  if (inserted.length > 0) delivery.commits.push(inserted);
}

/** Returns the changed rows, ignoring updates that change no value. */
function changedRows({ database, changes }: RowsCommitted, databases: readonly DatabaseInfo[]): StoredRow[] {
  const tables = databases.find(({ name }) => name === database)?.tables;
  return changes.flatMap(({ table, before, after }) => {
    const info = tables?.find(({ name }) => name === table);
    if (!info?.binding || JSON.stringify(before) === JSON.stringify(after)) return [];
    const { role, eventColumn } = info.binding;
    const eventOf = (row: typeof before) => row?.[info.columns.indexOf(eventColumn)] ?? null;
    let change: 'delete' | 'update' | 'insert' = 'insert';
    if (!after) change = 'delete';
    else if (before && eventOf(before) === eventOf(after)) change = 'update';
    return [{ database, role, event: eventOf(after ?? before), eventType: columnType(info, eventColumn), change }];
  });
}
