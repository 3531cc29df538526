import { isSqlOperation } from '../../model/names.js';
import type { Step } from '../../scenario/scenario.js';
import type { OperationDone } from '../../trace/event.js';
import type { ErrorNote } from '../recorder.js';
import { unexpectedErrors } from './step-expectations.js';

/** Notes on the unexpected SQL errors of a finished step. A repeated message, as with `each`, gives one note. */
export function errorNotes(
  step: Step,
  number: number,
  operations: readonly OperationDone[],
  serverMessages: ReadonlyMap<number, string>,
): ErrorNote[] {
  const notes = new Map<string, ErrorNote>();
  for (const { id, name, subject, error } of failedOperations(step, operations)) {
    const message = serverMessages.get(id);
    if (message === undefined || !isSqlOperation(name)) continue;
    const { line } = step;
    notes.set(message, { step: number, line, message, statement: subject, position: error?.position ?? null });
  }
  return [...notes.values()];
}

function failedOperations(step: Step, operations: readonly OperationDone[]): readonly OperationDone[] {
  if (step.action !== 'run') return unexpectedErrors(step, operations);
  // Programs handle their errors. Class 42 is the exception: the program's SQL does not fit the schema.
  return operations.filter(({ fault, error }) => fault === null && error?.code.startsWith('42'));
}
