import { isSqlOperation } from '../../../common/model/names.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { OperationDone } from '../../trace/event.ts';
import { findMissingValue } from '../../trace/missing-value.ts';
import type { ErrorNote, Recorder } from '../recorder.ts';
import { unexpectedErrors } from './step-expectations.ts';

/** Notes on the unexpected SQL errors of a finished step. A repeated message, as with `each`, gives one note. */
export function errorNotes(
  step: Step,
  stepNumber: number,
  operations: readonly OperationDone[],
  { serverMessages, events, monitor }: Pick<Recorder, 'serverMessages' | 'events' | 'monitor'>,
): ErrorNote[] {
  const notes = new Map<string, ErrorNote & { readonly operation: OperationDone }>();
  for (const operation of failedOperations(step, operations)) {
    const { id, name, subject, error } = operation;
    const message = serverMessages.get(id);
    if (message === undefined || !isSqlOperation(name)) continue;
    const { line } = step;
    const position = error?.position ?? null;
    notes.set(message, { step: stepNumber, line, message, statement: subject, position, operation });
  }
  // A retry loop repeats an error many times, so search the trace only once for each message.
  return [...notes.values()].map(({ operation, ...note }) => ({
    ...note,
    missingValue: findMissingValue(operation, events, monitor.world),
  }));
}

function failedOperations(step: Step, operations: readonly OperationDone[]): readonly OperationDone[] {
  const mismatched = errorsWithOtherCode(step, operations);
  if (step.action !== 'run') return [...unexpectedErrors(step, operations), ...mismatched];
  // Programs handle their errors. Class 42 is the exception: the program's SQL does not fit the schema.
  const isSchemaMismatch = ({ fault, error }: OperationDone) => fault === null && error?.code.startsWith('42');
  return operations.filter((operation) => mismatched.includes(operation) || isSchemaMismatch(operation));
}

/** The errors that differ from `expect.error`. For a `run` step, only the program's first error counts. */
function errorsWithOtherCode({ action, expect }: Step, operations: readonly OperationDone[]): OperationDone[] {
  const codes = expect?.error?.value;
  if (!codes) return [];
  const compared = action === 'run' ? operations.filter(({ error }) => error !== null).slice(0, 1) : operations;
  // A single code applies to every operation.
  const expectedCodeAt = (index: number) => (codes.length === 1 ? codes[0] : codes[index]);
  return compared.filter(({ fault, error }, index) => error && fault === null && error.code !== expectedCodeAt(index));
}
