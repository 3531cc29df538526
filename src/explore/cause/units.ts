// Groups the operations of a trace into units of work: one for each record, request or poll.

import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { parseRowCount, type RowChange } from '../../common/model/sql.ts';
import { codeTokens } from '../../servers/postgres/sql/code.ts';
import { isName } from '../../servers/postgres/sql/names.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';

/** All trace events of one operation. Positions are indexes into the trace. */
export interface TracedOperation {
  /** The last event, which has the final result. */
  operation: OperationDone;
  readonly codeLine: number | null | undefined;
  readonly sentAt: number;
  /** For an autocommit write, the position of its commit. */
  endedAt: number;
  readonly clock: number;
  /** The changes that this operation committed. */
  readonly changes: RowChange[];
}

export const rowCount = ({ operation: { result } }: TracedOperation) =>
  result?.kind === 'sql' ? parseRowCount(result.tag) : null;

/** Whether the server applied the request, even if the client never found out. */
export const isApplied = ({ operation }: TracedOperation) => operation.server === 'done';

export function groupByUnit(trace: readonly TraceEvent[]): TracedOperation[][] {
  const units = new Map<string, TracedOperation[]>();
  let changes: RowChange[] = [];
  let clock = 0;
  for (const [position, event] of trace.entries()) {
    if (event.kind === 'world-began' || event.kind === 'clock-advanced') clock = event.clock;
    if (event.kind === 'step-began') changes = [];
    // A commit is recorded just before the operation that caused it.
    if (event.kind === 'rows-committed') changes = [...event.changes];
    if (event.kind !== 'operation') continue;
    const key = `${event.actor} ${event.unit}`;
    const unit = units.get(key) ?? [];
    units.set(key, unit);
    const isImplicit = event.name === IMPLICIT_COMMIT;
    const earlierEntry = isImplicit ? unit.at(-1) : unit.find(({ operation }) => operation.id === event.id);
    if (earlierEntry) {
      const { name, result, fault } = earlierEntry.operation;
      // An implicit commit is part of its statement, so only its failure changes the statement's outcome.
      if (!isImplicit) earlierEntry.operation = { ...event, fault: event.fault ?? fault };
      else if (event.client !== 'ok') earlierEntry.operation = { ...event, name, result };
      earlierEntry.endedAt = position;
      earlierEntry.changes.push(...changes);
    } else
      unit.push({ operation: event, codeLine: event.codeLine, sentAt: position, endedAt: position, clock, changes });
    changes = [];
  }
  return [...units.values()];
}

/** Describes a restart in the middle of an iteration as a crash. Shrinking can replace a crash with such a restart. */
export function findRestart(
  trace: readonly TraceEvent[],
  { operation, endedAt, clock }: TracedOperation,
): TracedOperation | null {
  const { actor, client } = operation;
  const position = trace.findIndex(
    (event, index) =>
      index > endedAt &&
      (event.kind === 'process'
        ? event.name === actor
        : event.kind === 'operation' && event.actor === actor && event.unit > operation.unit),
  );
  const restart = trace[position];
  if (restart?.kind !== 'process' || client === 'crashed' || client === 'waiting') return null;
  return {
    operation: {
      ...operation,
      fault: { kind: 'crash-before' },
      client: 'crashed',
      server: 'nothing',
      result: null,
      error: null,
    },
    codeLine: restart.codeLine,
    sentAt: position,
    endedAt: position,
    clock,
    changes: [],
  };
}

/** Whether the operation sent or received this value. */
export function carriesValue({ operation: { sql, values = [], result } }: TracedOperation, value: string): boolean {
  const carried = [...values, ...(sql?.values ?? []), ...(result?.kind === 'sql' ? result.rows.flat() : [])];
  if (result?.kind === 'response') carried.push(...Object.values(result.request));
  return carried.includes(value);
}

/** The operation's label, with its place in a module, as in `INSERT INTO inbox (billing.ts:14)`. */
export function nameWithSource(operation: OperationDone): string {
  return operation.source ? `${operationName(operation)} (${operation.source})` : operationName(operation);
}

/** Whether the operation's SQL names the table, whose name may have a schema. */
export function mentionsTable({ operation }: TracedOperation, table: string): boolean {
  const name = table.split('.').at(-1);
  return codeTokens(operation.sql?.text ?? '').some((token) => isName(token) && token.value === name);
}
