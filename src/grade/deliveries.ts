import { isSqlOperation, type Outcome } from '../model/names.js';
import { recordName } from '../model/record.js';
import type { TableRole } from '../model/sql.js';
import type { DatabaseInfo, OperationDone, RecordRef, TraceEvent } from '../trace/event.js';
import { fetchedRecords } from '../trace/fetched-records.js';
import type { RowsCommitted } from '../trace/store-event.js';

/** What a history consumer did with one record. */
export interface Delivery {
  readonly process: string;
  readonly record: RecordRef;
  readonly key: string | null;
  /** The step of its last statement or of its outcome. */
  step: number;
  /** The last trace event of each SQL statement, in the order of sending. */
  readonly statements: OperationDone[];
  readonly commits: (readonly StoredRow[])[];
  /** Null if the process never answered. */
  outcome: Outcome | null;
  /** Set if an own program exited instead of answering. */
  hasExited?: true;
  /** How many `effect` rows had been written for the event at the time of the outcome. */
  storedRows: number;
}

interface StoredRow {
  readonly database: string;
  readonly role: TableRole;
  readonly event: string | null;
}

/** The deliveries to the processes of the program `history`, in the order of their fetches. */
export function deliveriesOf(trace: readonly TraceEvent[]): Delivery[] {
  const world = trace.find((event) => event.kind === 'world-began');
  const consumers = new Map(
    world?.processes.filter((each) => each.program === 'history').map((each) => [each.name, each]),
  );
  const deliveries: Delivery[] = [];
  const current = new Map<string, Delivery>();
  const keys = new Map<string, string | null>();
  const rowCounts = new Map<string, number>();
  let step = 0;
  // Committed rows precede the event of the statement that committed them.
  let committed: readonly StoredRow[] = [];
  for (const event of trace) {
    if (event.kind === 'step-began') {
      step = event.step;
      committed = [];
    } else if (event.kind === 'record-appended') {
      keys.set(recordName(event.record), event.record.key);
    } else if (event.kind === 'rows-committed') {
      committed = rowsOf(event, world?.databases ?? []);
      for (const row of committed.filter(({ role }) => role === 'effect')) {
        const key = `${row.database} ${row.event}`;
        rowCounts.set(key, (rowCounts.get(key) ?? 0) + 1);
      }
    } else if (event.kind === 'operation') {
      const process = event.actor;
      const [record] = event.name === 'fetch' && consumers.has(process) ? fetchedRecords(event) : [];
      if (record) {
        const key = keys.get(recordName(record)) ?? null;
        const delivery = { process, record, key, step, statements: [], commits: [], outcome: null, storedRows: 0 };
        deliveries.push(delivery);
        current.set(process, delivery);
      }
      const delivery = current.get(process);
      if (delivery && isSqlOperation(event.name)) addStatement(delivery, event, committed, step);
      committed = [];
    } else if (event.kind === 'program-failed' && event.problem.kind === 'exited') {
      Object.assign(current.get(event.process) ?? {}, { hasExited: true });
    } else if (event.kind === 'concluded') {
      const storedRows = rowCounts.get(`${consumers.get(event.process)?.database} ${event.record.event}`) ?? 0;
      Object.assign(current.get(event.process) ?? {}, { step, outcome: event.outcome, storedRows });
      current.delete(event.process);
    }
  }
  return deliveries;
}

function addStatement(delivery: Delivery, event: OperationDone, committed: readonly StoredRow[], step: number): void {
  const index = delivery.statements.findIndex(({ id }) => id === event.id);
  // A request from before a crash can arrive during the next delivery.
  if (index < 0 && event.arrived) return;
  delivery.statements[index < 0 ? delivery.statements.length : index] = event;
  delivery.step = step;
  if (committed.length > 0) delivery.commits.push(committed);
}

function rowsOf({ database, changes }: RowsCommitted, databases: readonly DatabaseInfo[]): StoredRow[] {
  const tables = databases.find(({ name }) => name === database)?.tables;
  return changes.flatMap(({ table, kind, after }) => {
    const info = tables?.find(({ name }) => name === table);
    if (!info?.binding || !after || (kind === 'update' && info.binding.role === 'marker')) return [];
    const { role, eventColumn } = info.binding;
    return [{ database, role, event: after[info.columns.indexOf(eventColumn)] ?? null }];
  });
}
