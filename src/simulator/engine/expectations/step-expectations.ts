import { sum } from '../../../common/base/sum.ts';
import { toJson } from '../../../common/model/response.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import { exceptionOf } from '../../../servers/kafka/errors.ts';
import type { ExpectedResponse, ExpectedValue, StepExpectation } from '../../scenario/expectation.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { OperationDone, OperationError, RecordRef, TraceEvent } from '../../trace/event.ts';
import { receivedResponse } from '../../trace/step-facts.ts';
import { isActorStep } from '../steps/actor-steps.ts';
import { printRecords, printRows, recordFields } from './comparison-text.ts';
import type { ExpectationChecker } from './expectation-checker.ts';

/**
 * Checks a finished step against its `expect`. `events` holds everything since the step began, because a late reply
 * belongs to the step that sent the request.
 */
export function checkStep(
  checker: ExpectationChecker,
  step: Step,
  events: readonly TraceEvent[],
  operations: readonly OperationDone[],
): void {
  if (step.expect) checkResults(checker, step, step.expect, operations, lastOutcome(step, events));
  checkUnexpectedErrors(checker, step, operations);
  if (step.expect) checker.checkState(step.expect.state);
}

function checkResults(
  checker: ExpectationChecker,
  step: Step,
  expect: StepExpectation,
  operations: readonly OperationDone[],
  outcome: string | null,
): void {
  const checkField = (
    field: 'outcome' | 'tag' | 'constraint' | 'client' | 'server' | 'count',
    found: string | null,
  ) => {
    const expected = expect[field];
    if (expected) checker.compare(expected.line, field, [String(expected.value)], [found ?? '-']);
  };
  const results = operations.flatMap(({ result }) => (result?.kind === 'sql' ? [result] : []));
  const lastOperation = operations.at(-1);
  const firstError = operations.find(({ error }) => error !== null)?.error;
  const rowCounts = results.flatMap(({ tag }) => parseRowCount(tag) ?? []);
  checkField('outcome', outcome);
  if (expect.response) checkResponse(checker, expect.response, operations);
  checkField('tag', results.at(-1)?.tag ?? null);
  checkField('count', rowCounts.length > 0 ? String(sum(rowCounts)) : null);
  if (expect.error) checkExpectedErrors(checker, step, expect.error, operations);
  checkField('constraint', firstError?.constraint ?? null);
  checkField('client', lastOperation?.client ?? null);
  checkField('server', lastOperation?.server ?? null);
  if (expect.rows) {
    const rows = results.flatMap((result) => result.rows);
    const columns = results.at(-1)?.columns ?? [];
    checker.compare(expect.rows.line, 'rows', ...printRows(expect.rows.value, columns, rows, 'in-order'));
  }
  if (expect.records) {
    const { world } = checker.recorder.monitor;
    const records = operations
      .flatMap(resultRecords)
      .map((record) => recordFields(record, world.partition(record.topic, record.partition).at(record.offset)));
    checker.compare(expect.records.line, 'records', ...printRecords(expect.records.value, records));
  }
}

function checkResponse(
  checker: ExpectationChecker,
  { line, value: expected }: ExpectedValue<ExpectedResponse>,
  operations: readonly OperationDone[],
): void {
  const received = operations.flatMap((operation) => receivedResponse(operation) ?? []).at(-1);
  const status = String(received?.status ?? 'none');
  const matchesStatusClass = expected.status === `${status[0]}xx`;
  checker.compare(line, 'response', [expected.status], [matchesStatusClass ? expected.status : status]);
  const names = Object.keys(expected.body);
  if (names.length === 0 || !received) return;
  const fields = Object.entries(received.body ?? {});
  const found = names.flatMap((name) => fields.filter(([field]) => field === name));
  checker.compare(line, 'body', [toJson(expected.body)], [toJson(Object.fromEntries(found))]);
}

/**
 * Compares the error of every operation. A Kafka error matches by the broker's name or by the client's exception. For a
 * `run` step, only the program's first error counts.
 */
function checkExpectedErrors(
  checker: ExpectationChecker,
  step: Step,
  { line, value }: ExpectedValue<readonly string[]>,
  operations: readonly OperationDone[],
): void {
  const allErrors = operations.map(({ error }) => error);
  const firstError = allErrors.find((error) => error !== null) ?? null;
  const errors = step.action === 'run' || operations.length === 0 ? [firstError] : allErrors;
  // A single code applies to every operation.
  const [firstCode = '-'] = value;
  const expected = value.length === 1 ? errors.map(() => firstCode) : value;
  const found = errors.map((error, index) => (error ? matchErrorName(error, expected[index] ?? '') : '-'));
  checker.compare(line, 'error', expected, found);
}

/** Returns `expected` if it is one of the error's names, otherwise the error code. */
function matchErrorName({ code, exception = exceptionOf(code) }: OperationError, expected: string): string {
  // An error that the client raises itself has the exception as its code.
  return expected === exception || exceptionOf(expected) === code ? expected : code;
}

/** An actor's operation must succeed unless the step expects an error or injects a fault. */
function checkUnexpectedErrors(checker: ExpectationChecker, step: Step, operations: readonly OperationDone[]): void {
  for (const { error } of unexpectedErrors(step, operations)) {
    checker.unexpectedError(step.line, error?.code ?? '-');
  }
}

export function unexpectedErrors(step: Step, operations: readonly OperationDone[]): readonly OperationDone[] {
  // `nack` fails a record on purpose.
  if (!isActorStep(step) || step.action === 'nack' || expectsErrors(step)) return [];
  return operations.filter(({ fault, error, client }) => error && fault === null && client !== 'ok');
}

/** Whether the step's `expect` replaces the default that every operation succeeds. */
export function expectsErrors({ expect }: Step): boolean {
  return Boolean(expect?.error || expect?.client);
}

/** The latest event of each operation of the step. A delayed or blocked operation has several. */
export function findStepOperations(
  step: Step,
  events: readonly TraceEvent[],
  sentIds: ReadonlySet<number>,
): OperationDone[] {
  const byId = new Map<number, OperationDone>();
  let withinStep = true;
  for (const event of events) {
    if (event.kind === 'step-ended') withinStep = false;
    if (event.kind !== 'operation' || !('actor' in step) || event.actor !== step.actor) continue;
    // The application has got the result of a later attempt.
    if (event.attempt === 'lost' && event.arrived) continue;
    // With `each`, a step that has waited for a reply may send requests while a later step runs.
    const wasSentDuringStep = (withinStep && !event.arrived) || byId.has(event.id);
    const belongsToStep = sentIds.has(event.id) || (step.action !== 'sql' && wasSentDuringStep);
    if (belongsToStep || step.action === 'run') byId.set(event.id, event);
  }
  return [...byId.values()];
}

function resultRecords({ result }: OperationDone): readonly RecordRef[] {
  if (result?.kind === 'records') return result.records;
  return result?.kind === 'record' && result.record ? [result.record] : [];
}

function lastOutcome(step: Step, events: readonly TraceEvent[]): string | null {
  const concluded = events.findLast(
    (event) => event.kind === 'concluded' && 'actor' in step && event.process === step.actor,
  );
  return concluded?.kind === 'concluded' ? concluded.outcome : null;
}
