// Maps the operations of a trace to lines of code. A trace has no line numbers, and two lines may have the same text, so
// the interpreter runs the code again on the recorded replies.

import { findInstanceSpec } from '../../../common/model/instance-name.js';
import { IMPLICIT_COMMIT } from '../../../common/model/names.js';
import { recordName } from '../../../common/model/record.js';
import { parseRowCount, type RowChange, type SqlResult } from '../../../common/model/sql.js';
import { SqlError } from '../../../simulator/programs/ports.js';
import {
  type Code,
  type CodeRole,
  type Instruction,
  listInstructions,
  parseCode,
  setsRows,
} from '../../../simulator/programs/written/code.js';
import { CodeExecution, type CodePorts } from '../../../simulator/programs/written/pass.js';
import { fromJson } from '../../../simulator/programs/written/values.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { OperationDone, RecordRef, TraceEvent } from '../../../simulator/trace/event.js';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.js';

/** All trace events of one operation. Positions are indexes into the trace. */
interface TracedOperation {
  /** The last event, which has the final result. */
  operation: OperationDone;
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

/** An `if` or a loop that was reached, and the statement whose result it tested. */
interface Decision {
  readonly block: Instruction;
  readonly tested: ExecutedLine;
}

export interface CodeProcess {
  readonly name: string;
  readonly instanceOf?: string | undefined;
  readonly role: CodeRole;
  readonly database: string;
  readonly code: Code;
}

/** One run of a process's code, for a record, a request or a poll. */
export interface Pass {
  readonly process: CodeProcess;
  /** The instance's name. */
  readonly actor: string;
  readonly record: RecordRef | undefined;
  readonly startedAt: number;
  readonly clock: number;
  readonly lines: readonly ExecutedLine[];
  readonly decisions: readonly Decision[];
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

/** Lists the passes in the order in which they started. */
export async function tracePasses(trace: readonly TraceEvent[], processes: readonly CodeProcess[]): Promise<Pass[]> {
  const passes: Pass[] = [];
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
    const replayed = await replay(process.code, operations, findRestart(trace, operations.at(-1) ?? first));
    passes.push({ process, actor, record, startedAt: first.sentAt, clock: first.clock, ...replayed });
  }
  return passes;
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
    } else unit.push({ operation: event, sentAt: position, endedAt: position, clock, changes });
    changes = [];
  }
  return [...units.values()];
}

/** Describes the process's next restart as a crash. Shrinking can replace a crash with the restart of a paused process. */
function findRestart(
  trace: readonly TraceEvent[],
  { operation, endedAt, clock }: TracedOperation,
): TracedOperation | null {
  const restartPosition = trace.findIndex(
    (event, index) => index > endedAt && event.kind === 'process' && event.name === operation.actor,
  );
  const crash = {
    fault: { kind: 'crash-before' },
    client: 'crashed',
    server: 'nothing',
    result: null,
    error: null,
  } as const;
  return restartPosition < 0
    ? null
    : { operation: { ...operation, ...crash }, sentAt: restartPosition, endedAt: restartPosition, clock, changes: [] };
}

class EndOfRecording extends Error {}

async function replay(
  code: Code,
  operations: readonly TracedOperation[],
  restart: TracedOperation | null,
): Promise<Pick<Pass, 'lines' | 'decisions'>> {
  const lines: ExecutedLine[] = [];
  const decisions: Decision[] = [];
  let instruction: Instruction | undefined;
  let unreadFrom = 0;
  /** Takes the next recorded operation with this name. If none is left, returns the restart, if there was one. */
  const takeOperation = (name: OperationDone['name']) => {
    const index = operations.findIndex(({ operation }, position) => position >= unreadFrom && operation.name === name);
    unreadFrom = index < 0 ? operations.length : index + 1;
    return operations[index] ?? restart;
  };
  const replayQuery = (name: OperationDone['name']) => async (): Promise<SqlResult> => {
    const traced = takeOperation(name);
    if (!traced || !instruction) throw new EndOfRecording();
    // The interpreter also rolls back on its own, which is not a line of the code.
    if (name !== 'rollback' || instruction.kind === 'rollback') lines.push({ ...traced, instruction });
    const { client, error, result } = traced.operation;
    if (client === 'crashed' || client === 'waiting') throw new EndOfRecording();
    if (client !== 'ok' && name !== 'commit-offset' && name !== 'respond')
      throw new SqlError(error?.code ?? '', null, '');
    return result?.kind === 'sql' ? result : { tag: '', columns: [], rows: [] };
  };
  const replayCommand = (name: OperationDone['name']) => async () => {
    await replayQuery(name)();
  };
  const ports: CodePorts = {
    effects: { perform: replayCommand('effect') },
    inline: {
      atLine: () => {},
      reportFailure: () => {},
      identifyRecord: recordName,
      wait: () => replayQuery('wait')().then(() => false),
    },
    sql: {
      begin: replayCommand('begin'),
      query: replayQuery('sql'),
      commit: replayCommand('commit'),
      rollback: replayCommand('rollback'),
    },
    producerTo: () => ({
      topic: '',
      send: replayCommand('produce'),
      enqueue: () => ({ deliver: replayCommand('produce') }),
    }),
  };
  // The input is not recorded, and an external call fails without its key.
  const keyNames = listInstructions(code).flatMap((line) => (line.kind === 'effect' && line.key) || []);
  const execution = new CodeExecution(ports, {
    fields: Object.fromEntries(keyNames.map((name) => [name, fromJson(null)])),
    commitOffset: replayCommand('commit-offset'),
    respond: replayCommand('respond'),
  });
  execution.onInstruction = (block) => {
    instruction = block;
    if (block.kind !== 'if' && block.kind !== 'each') return;
    const tested = lines.findLast((line) => setsRows(line.instruction) && line.operation.client === 'ok');
    if (tested) decisions.push({ block, tested });
  };
  await execution.run(code).catch((error: unknown) => {
    if (!(error instanceof EndOfRecording)) throw error;
  });
  return { lines, decisions };
}
