// Invalid SQL is an error in the scenario, even if a program handles the error like any other.

import { findInstanceSpec } from '../../../common/model/instance-name.ts';
import { isSqlOperation } from '../../../common/model/names.ts';
import type { FailedSchedule, ReplayableError } from '../../../common/model/program-module.ts';
import { textOffset } from '../../../common/model/sql.ts';
import { findStatement, parseCode, toCodeOffset } from '../../programs/inline/code.ts';
import type { CodeRole } from '../../programs/inline/commands.ts';
import { requestTexts } from '../../programs/request.ts';
import { invalidStatementCodes, listDeclaredErrors } from '../../scenario/declared-errors.ts';
import type { Scenario, Step } from '../../scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import { findMissingValue, findRejectedName, type MissingValue } from '../../trace/missing-value.ts';
import type { SqlErrorHint } from '../recorder.ts';
import { ScenarioFailed } from '../scenario-failed.ts';
import type { World } from '../world/world.ts';

export interface InvalidStatement {
  readonly operation: OperationDone;
  readonly code: string;
  readonly message: string;
  readonly missingValue: MissingValue | null;
}

/** Invalid SQL stopped a search. */
export class InvalidSqlFound extends ScenarioFailed implements ReplayableError {
  readonly found: InvalidStatement;
  schedule: FailedSchedule | null = null;
  readonly hint: SqlErrorHint | null;
  /** A scenario with the steps that led to the statement, if the search has recorded them. */
  source: string | null = null;

  constructor(found: InvalidStatement, scenario: Scenario) {
    const { actor } = found.operation;
    const statement = quoteStatement(found.operation, scenario);
    const line = findCodeLine(found.operation, scenario) ?? findStepLine(found.operation, scenario);
    super(actor, line, { kind: 'postgres', message: found.message, missingValue: found.missingValue }, statement);
    this.found = found;
    this.hint = findSqlErrorHint(found.operation, scenario);
  }
}

/** Returns the statements that PostgreSQL rejected as invalid, unless a fault or the scenario accounts for that. */
export function findInvalidSql(
  events: readonly TraceEvent[],
  world: World,
  steps: readonly Step[],
): InvalidStatement[] {
  return events.flatMap((operation) => {
    if (operation.kind !== 'operation' || !operation.error || !isSqlOperation(operation.name)) return [];
    const { code } = operation.error;
    if (!invalidStatementCodes.test(code) || operation.fault?.kind === 'error') return [];
    if (world.recorder.raisedErrors.has(operation.id)) return [];
    const spec = world.processes.get(operation.actor)?.spec;
    const declared = [...(spec?.expectedErrors ?? []), ...listDeclaredErrors(operation.actor, steps)];
    if (spec?.externalHandler || declared.includes(code) || lacksKnownField(operation, world)) return [];
    const message = world.recorder.serverMessages.get(operation.id) ?? code;
    const missingValue = findMissingValue(operation, world.recorder.events, world.recorder.monitor.world);
    return { operation, code, message: operation.source ? `${message} (${operation.source})` : message, missingValue };
  });
}

/**
 * Why a process's statement may be intended after all. An error that a value causes has no position in the text, and a
 * module may look for a table by querying it.
 */
export function findSqlErrorHint({ actor, error }: OperationDone, { processes }: Scenario): SqlErrorHint | null {
  const spec = findInstanceSpec(actor, processes);
  if (spec && !error?.position) return 'data-error';
  return spec?.module ? 'caught-error' : null;
}

/**
 * A `:name` without a value is a syntax error. If another input of the scenario has that field, the input is malformed
 * and the code is fine.
 */
function lacksKnownField(operation: OperationDone, { options: { scenario, branch } }: World): boolean {
  const name = findRejectedName(operation);
  if (name === undefined) return false;
  const inputs = branch.steps.map((step) => {
    if (step.action === 'run') return step.request && requestTexts(step.request);
    return step.action === 'produce' || step.action === 'enqueue' ? step.record : null;
  });
  const nameAsWord = new RegExp(`\\b${name}\\b`, 'i');
  return nameAsWord.test(JSON.stringify([scenario.events, scenario.topics, inputs]));
}

function findInCode({ actor, sql }: OperationDone, { processes }: Scenario) {
  const spec = findInstanceSpec(actor, processes);
  const code = spec?.programOptions.code;
  if (!sql || !spec || code === undefined) return null;
  const statement = findStatement(parseCode(code, spec.program as CodeRole), sql.text);
  return statement ? { spec, statement } : null;
}

/** A statement in a process's code is quoted with its `:name` parameters. */
function quoteStatement(operation: OperationDone, scenario: Scenario): ScenarioFailed['statement'] {
  const { sql, error } = operation;
  if (!sql) return null;
  const position = error?.position ?? null;
  const text = findInCode(operation, scenario)?.statement.text;
  if (text === undefined || position === null) return { text: text ?? sql.text, position };
  const offset = toCodeOffset(text, sql.text, textOffset(sql.text, position));
  return { text, position: [...text.slice(0, offset)].length + 1 };
}

/** The line in the scenario, if the statement is in a process's code. */
export function findCodeLine(operation: OperationDone, scenario: Scenario): number | null {
  const { sql, error } = operation;
  const found = findInCode(operation, scenario);
  if (!sql || !found) return null;
  const { spec, statement } = found;
  const textBeforeError = sql.text.slice(0, textOffset(sql.text, error?.position ?? 1));
  const linesAboveError = textBeforeError.split('\n').length - 1;
  const firstLineIndex = statement.line - 1;
  return spec.codeLines[firstLineIndex + linesAboveError] ?? null;
}

function findStepLine({ actor, subject }: OperationDone, { branches, processes }: Scenario): number {
  const name = findInstanceSpec(actor, processes)?.name ?? actor;
  const ownSteps = branches.flatMap(({ steps }) => steps).filter((step) => 'actor' in step && step.actor === name);
  const matchingStep = ownSteps.find((step) => step.action === 'sql' && step.statement.source === subject);
  const closestStep = matchingStep ?? ownSteps[0];
  return closestStep?.line ?? 1;
}
