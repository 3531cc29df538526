// Groups the operations of a trace into iterations of inline code.

import { findInstanceSpec } from '../../common/model/instance-name.ts';
import { type Code, type Instruction, listInstructions, parseCode } from '../../simulator/programs/inline/code.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { RecordRef, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { type Decision, findDecisions } from './decisions.ts';
import { findRestart, groupByUnit, type TracedOperation } from './units.ts';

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

/** Leaves out the operations that no line sent, such as a fetch or the rollback after an error. */
function toLines(code: Code, operations: readonly TracedOperation[]): ExecutedLine[] {
  const instructions = listInstructions(code);
  return operations.flatMap((traced) => {
    const instruction = instructions.find(({ line }) => line === traced.codeLine);
    return instruction ? { ...traced, instruction } : [];
  });
}
