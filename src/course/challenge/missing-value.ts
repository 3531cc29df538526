// Finds out from a run why a `:name` in inline code had no value.

import { declaredName } from '../../common/model/instance-name.ts';
import { recordName } from '../../common/model/record.ts';
import type { LocalText } from '../../common/model/text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import {
  type ExecutedLine,
  type Iteration,
  listCodeProcesses,
  traceIterations,
} from '../../explore/cause/iterations.ts';
import { isApplied } from '../../explore/cause/units.ts';
import { flatten } from '../../explore/cause/writes.ts';
import { parameterTexts } from '../../simulator/programs/inline/diagnosis/parameter-texts.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { findMissingValue } from '../../simulator/trace/missing-value.ts';
import { availableFields } from './fields.ts';

/** A record that inline code has sent without a field that its consumer needs. */
export interface IncompleteRecord {
  readonly field: string;
  readonly value: string;
  readonly sender: string;
  readonly send: ExecutedLine;
  /** The statement that returned the record's fields, if any. */
  readonly query: ExecutedLine | undefined;
}

const listIterations = (trace: readonly TraceEvent[], scenario: Scenario) =>
  traceIterations(trace, listCodeProcesses(scenario));

/** Null unless the operation failed for lack of a value, while it handled a record that inline code had sent. */
export function findIncompleteRecord(
  operation: OperationDone,
  trace: readonly TraceEvent[],
  scenario: Scenario,
): IncompleteRecord | null {
  const { name: field, record } = findMissingValue(operation, trace) ?? {};
  if (!field || !record) return null;
  for (const { process, lines, decisions } of listIterations(trace, scenario))
    for (const send of lines.filter((line) => line.instruction.kind === 'send' && isApplied(line))) {
      const appended = trace.slice(0, send.endedAt).findLast((event) => event.kind === 'record-appended');
      if (!appended || recordName(appended.record) !== recordName(record)) continue;
      const loop = decisions.findLast(
        ({ block }) => block.kind === 'each' && flatten([block]).includes(send.instruction),
      );
      const value = quoteBlank(appended.record.value ?? 'NULL');
      return { field, value, sender: declaredName(process), send, query: loop?.tested };
    }
  return null;
}

/** Null if the run shows no reason, as with a misspelled name. */
export function explainMissingValue(
  operation: OperationDone,
  trace: readonly TraceEvent[],
  scenario: Scenario,
): LocalText | null {
  const name = findMissingValue(operation, trace)?.name;
  const iteration = listIterations(trace, scenario).find(({ lines }) =>
    lines.some((line) => line.operation.id === operation.id),
  );
  if (!name || !iteration) return null;
  const emptyResult = explainEmptyResult(name, operation, iteration);
  if (emptyResult) return emptyResult;
  const record = findIncompleteRecord(operation, trace, scenario);
  const isKnownField = availableFields(declaredName(iteration.process), scenario).includes(name);
  return record && isKnownField ? parameterTexts.notSent(`:${name}`, record.sender, record.value) : null;
}

/** Null unless an earlier statement of the iteration has such a column, and returned no rows. */
function explainEmptyResult(name: string, failed: OperationDone, { lines, process }: Iteration): LocalText | null {
  const query = lines.findLast(
    ({ operation: { id, result } }) => id < failed.id && result?.kind === 'sql' && result.columns.includes(name),
  );
  const result = query?.operation.result;
  if (!query || result?.kind !== 'sql' || result.rows.length > 0) return null;
  const { line } = query.instruction;
  const loops = flatten(process.code.main).filter(({ kind }) => kind === 'each');
  const isInLoop = flatten(loops).some((instruction) => instruction.line === failed.codeLine);
  const followsLoop = loops.some((loop) => loop.line > line && loop.line < (failed.codeLine ?? 0));
  return followsLoop && !isInLoop
    ? parameterTexts.outsideLoop(`:${name}`, line)
    : parameterTexts.noRows(`:${name}`, line);
}
