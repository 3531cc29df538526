// Finds and explains the line of a student's code or schema on which a run failed.

import { declaredName, findInstanceSpec } from '../../common/model/instance-name.js';
import { textOffset } from '../../common/model/sql.js';
import type { LocalText } from '../../common/model/text.js';
import { problemText } from '../../output/report/errors/failures.js';
import { wordings } from '../../output/wording/wordings.js';
import { InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.js';
import type { Run } from '../../simulator/engine/run.js';
import type { ScenarioFailed } from '../../simulator/engine/scenario-failed.js';
import { type Code, findStatement, leavesTransactionOpen, parseCode } from '../../simulator/programs/inline/code.js';
import { codeTexts } from '../../simulator/programs/inline/code-texts.js';
import type { CodeRole } from '../../simulator/programs/inline/commands.js';
import { findErrorSection } from '../../simulator/programs/inline/execution.js';
import { invalidStatementCodes } from '../../simulator/scenario/declared-errors.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';
import type { OperationDone } from '../../simulator/trace/event.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import { availableFields } from './fields.js';
import { explainParameterError, explainParameterInSchema } from './parameter-errors.js';
import { challengeTexts } from './texts.js';

/** Thrown if the student's code cannot run at all. `line` is 1-based within the part. */
export class StudentCodeError extends Error {
  constructor(
    readonly part: string | null,
    readonly line: number | null,
    readonly why: LocalText,
  ) {
    super(why.en);
  }
}

export const lineAt = (text: string, offset: number) => text.slice(0, offset).split('\n').length;

/** A remark for code that leaves a transaction open. Such code wins only because the program rolls back after it. */
export function openTransactionRemark({ processes }: Scenario): LocalText | null {
  const leakingProcess = processes.find(
    ({ programOptions: { code }, program }) =>
      code !== undefined && leavesTransactionOpen(parseCode(code, program as CodeRole)),
  );
  return leakingProcess ? challengeTexts.openTransaction(declaredName(leakingProcess)) : null;
}

export function asSchemaMessage(problem: LocalText): LocalText {
  return challengeTexts.keepTables(problem);
}

/** Builds the error for a failure that stopped a run or a search. */
export function toCodeError(failure: ScenarioFailed, scenario: Scenario): StudentCodeError {
  if (!(failure instanceof InvalidSqlFound)) return setupCodeError(failure, scenario);
  const { operation, message } = failure.found;
  return codeErrorAt(operation, new Map([[operation.id, message]]), scenario) ?? setupCodeError(failure, scenario);
}

/** Builds the error for a schema that PostgreSQL rejected, or a table that an invariant could not find. */
function setupCodeError({ subject, problem, statement }: ScenarioFailed, { databases }: Scenario): StudentCodeError {
  const why = { en: problemText(problem, wordings.en), ru: problemText(problem, wordings.ru) };
  const database = databases.find(({ name }) => subject === `databases: ${name}`);
  const isSomethingMissing = problem.kind.startsWith('no-');
  if (database?.schema.kind !== 'custom' || isSomethingMissing)
    return new StudentCodeError(null, null, asSchemaMessage(why));
  const { sql } = database.schema;
  const start = statement ? sql.indexOf(statement.text) : -1;
  const offset = statement && start >= 0 ? start + textOffset(statement.text, statement.position ?? 1) : null;
  // `applyPartTexts` appends a semicolon and an empty comment.
  const studentTextEnd = sql.replace(/\s*;\s*--\s*$/, '').length;
  const part = `schema:${database.name}`;
  if (offset === null) return new StudentCodeError(part, null, why);
  const line = lineAt(sql, Math.min(offset, studentTextEnd));
  return new StudentCodeError(part, line, explainParameterInSchema(sql, offset) ?? why);
}

/** PostgreSQL's error messages, by operation id. */
type ServerMessages = ReadonlyMap<number, string>;

/** Finds the first statement that PostgreSQL rejected as invalid. */
export function findCodeError({ trace }: Run, messages: ServerMessages, scenario: Scenario): StudentCodeError | null {
  const failedOperation = eventsOf(trace, 'operation').find(
    ({ error, fault }) => !fault && invalidStatementCodes.test(error?.code ?? ''),
  );
  return failedOperation ? codeErrorAt(failedOperation, messages, scenario) : null;
}

/** Explains why work remains at the end: a statement fails on every attempt, or a code path has no `commit offset`. */
export function explainStuckRun(
  { trace, invariants }: Run,
  messages: ServerMessages,
  scenario: Scenario,
): LocalText | null {
  if (!invariants.some(({ name, verdict }) => name === 'drained' && verdict === 'violated')) return null;
  const operations = eventsOf(trace, 'operation');
  const statements = operations.filter(({ name }) => name === 'sql');
  const failedOperation = statements.findLast(({ error, fault }) => error && !fault);
  const attempts = statements.filter(
    ({ actor, sql }) => actor === failedOperation?.actor && sql?.text === failedOperation.sql?.text,
  );
  const code = failedOperation && findProcessCode(failedOperation.actor, scenario)?.code;
  const failsAgain = failedOperation && attempts.at(-1) === failedOperation && attempts.at(-2)?.error;
  // An `on` section does not catch errors raised inside it.
  const isCaught =
    code && findErrorSection(failedOperation.error?.code ?? '', code) && isInMainSection(failedOperation, code);
  const codeError = failsAgain && !isCaught ? codeErrorAt(failedOperation, messages, scenario) : null;
  if (failedOperation && codeError?.line)
    return challengeTexts.failsAgain(codeError.line, failedOperation.actor, asSentence(codeError.why));
  const lastHandlerStatement = statements.findLast(({ actor }) => findProcessCode(actor, scenario)?.role === 'handler');
  const hasCommitted = operations.some(
    ({ name, id }) => name === 'commit-offset' && id > (lastHandlerStatement?.id ?? 0),
  );
  const endsInError = (eventsOf(trace, 'concluded').at(-1)?.errorFrom ?? null) !== null;
  return lastHandlerStatement && !hasCommitted && !endsInError
    ? challengeTexts.noOffsetCommit(lastHandlerStatement.actor)
    : null;
}

function asSentence({ en, ru }: LocalText): LocalText {
  const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
  return { en: capitalize(en), ru: capitalize(ru) };
}

function findProcessCode(actor: string, { processes }: Scenario) {
  const process = findInstanceSpec(actor, processes);
  if (process?.programOptions.code === undefined) return null;
  const role = process.program as CodeRole;
  return { name: declaredName(process), role, code: parseCode(process.programOptions.code, role) };
}

function statementAt({ sql }: OperationDone, code: Code) {
  return findStatement(code, sql?.text ?? '');
}

/** Whether the statement is outside the code's `on` sections. */
function isInMainSection(operation: OperationDone, code: Code): boolean {
  return Boolean(statementAt(operation, { ...code, errorSections: [] }));
}

const noActiveTransaction = '25P01';

function codeErrorAt(
  failedOperation: OperationDone,
  messages: ServerMessages,
  scenario: Scenario,
): StudentCodeError | null {
  const process = findProcessCode(failedOperation.actor, scenario);
  const { source } = failedOperation;
  if (source) {
    const message = messages.get(failedOperation.id) ?? failedOperation.error?.code ?? '';
    return new StudentCodeError(
      null,
      null,
      challengeTexts.postgres(message.includes(source) ? message : `${message} (${source})`),
    );
  }
  if (!failedOperation.sql || !process) return null;
  const { text } = failedOperation.sql;
  const statement = statementAt(failedOperation, process.code);
  const offset = textOffset(text, failedOperation.error?.position ?? 1);
  const line = statement ? statement.line + lineAt(text, offset) - 1 : null;
  const sqlState = failedOperation.error?.code ?? '';
  const message = messages.get(failedOperation.id) ?? sqlState;
  const details = { sourceText: statement?.text ?? text, sentText: text, offset, message };
  const isLateRollback =
    sqlState === noActiveTransaction &&
    statement?.savepoint === 'rollback-to' &&
    !isInMainSection(failedOperation, process.code);
  const why = isLateRollback
    ? codeTexts.lateRollbackTo
    : (explainParameterError(details, availableFields(process.name, scenario)) ?? challengeTexts.postgres(message));
  return new StudentCodeError(`code:${process.name}`, line, why);
}
