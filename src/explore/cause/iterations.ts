// Groups the operations of a trace into iterations of inline code.

import { findInstanceSpec } from '../../common/model/instance-name.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { parseRowCount, type RowChange } from '../../common/model/sql.ts';
import { type Code, type Instruction, listInstructions, parseCode } from '../../simulator/programs/inline/code.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { OperationDone, RecordRef, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { type Decision, findDecisions } from './decisions.ts';

/** All trace events of one operation. Positions are indexes into the trace. */
interface TracedOperation {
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

export interface ExecutedLine extends Readonly<TracedOperation> {
  readonly instruction: Instruction;
}

export interface CodeProcess {
  /** If set, an explanation numbers the lines as the scenario file does. */
  readonly fileLines?: readonly (number | null)[] | undefined;
  readonly name: string;
  readonly instanceOf?: string | undefined;
  readonly role: CodeRole;
  readonly database: string;
  readonly code: Code;
}

/** One run of a process's code, for a record, a request or a poll. */
export interface Iteration {
  readonly process: CodeProcess;
  /** The instance's name. */
  readonly actor: string;
  readonly record: RecordRef | undefined;
  readonly startedAt: number;
  readonly clock: number;
  readonly lines: readonly ExecutedLine[];
  readonly decisions: readonly Decision<ExecutedLine>[];
}

export const rowCount = ({ operation: { result } }: ExecutedLine) =>
  result?.kind === 'sql' ? parseRowCount(result.tag) : null;

/** Whether the server applied the request, even if the client never found out. */
export const isApplied = ({ operation }: ExecutedLine) => operation.server === 'done';

export function listCodeProcesses(scenario: Scenario): CodeProcess[] {
  return scenario.processes.flatMap(({ name, instanceOf, program, database, programOptions: { code } }) => {
    const role = program as CodeRole;
    return code === undefined ? [] : { name, instanceOf, role, database: database ?? '', code: parseCode(code, role) };
  });
}

/** Lists the iterations in the order in which they started. */
export function traceIterations(trace: readonly TraceEvent[], processes: readonly CodeProcess[]): Iteration[] {
  const iterations: Iteration[] = [];
  for (const operations of groupByUnit(trace)) {
    const [first] = operations;
    // Unit 0 holds the operations outside any unit of work.
    if (!first || first.operation.unit === 0) continue;
    const { actor } = first.operation;
    const process = findInstanceSpec(actor, processes);
    const [record] = operations.flatMap(({ operation }) =>
      operation.client === 'ok' ? fetchedRecords(operation) : [],
    );
    if (!process || (process.role === 'handler' && !record)) continue;
    const restart = findRestart(trace, operations.at(-1) ?? first);
    const lines = toLines(process.code, restart ? [...operations, restart] : operations);
    const decisions = findDecisions(process.code, lines);
    iterations.push({ process, actor, record, startedAt: first.sentAt, clock: first.clock, lines, decisions });
  }
  return iterations;
}

function groupByUnit(trace: readonly TraceEvent[]): TracedOperation[][] {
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
function findRestart(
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

/** Leaves out the operations that no line sent, such as a fetch or the rollback after an error. */
function toLines(code: Code, operations: readonly TracedOperation[]): ExecutedLine[] {
  const instructions = listInstructions(code);
  return operations.flatMap((traced) => {
    const instruction = instructions.find(({ line }) => line === traced.codeLine);
    return instruction ? { ...traced, instruction } : [];
  });
}
