// Finds and explains the line of a student's code or schema on which a run failed.

import { findInstanceSpec } from '../../common/model/instance-name.js';
import { textOffset } from '../../common/model/sql.js';
import type { LocalText } from '../../common/model/text.js';
import { problemText } from '../../output/report/errors/failures.js';
import { wordings } from '../../output/wording/wordings.js';
import { InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.js';
import type { Run } from '../../simulator/engine/run.js';
import type { ScenarioFailed } from '../../simulator/engine/scenario-failed.js';
import {
  type Code,
  type CodeRole,
  findStatement,
  leavesTransactionOpen,
  parseCode,
} from '../../simulator/programs/written/code.js';
import { codeTexts } from '../../simulator/programs/written/code-texts.js';
import { findErrorSection } from '../../simulator/programs/written/pass.js';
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
  return leakingProcess ? challengeTexts.openTransaction(leakingProcess.name) : null;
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
  if (database?.schema.kind !== 'custom' || problem.kind.startsWith('no-'))
    return new StudentCodeError(null, null, asSchemaMessage(why));
  const { sql } = database.schema;
  const start = statement ? sql.indexOf(statement.text) : -1;
  const offset = statement && start >= 0 ? start + textOffset(statement.text, statement.position ?? 1) : null;
  // `applyPartTexts` appends a semicolon and an empty comment.
  const studentTextEnd = sql.replace(/\s*;\s*--\s*$/, '').length;
  return new StudentCodeError(
    `schema:${database.name}`,
    offset === null ? null : lineAt(sql, Math.min(offset, studentTextEnd)),
    (offset !== null && explainParameterInSchema(sql, offset)) || why,
  );
}

/** PostgreSQL's error messages, by operation id. */
type Messages = ReadonlyMap<number, string>;

/** Finds the first statement that PostgreSQL rejected as invalid. */
export function findCodeError({ trace }: Run, messages: Messages, scenario: Scenario): StudentCodeError | null {
  const failed = eventsOf(trace, 'operation').find(
    ({ error, fault }) => !fault && invalidStatementCodes.test(error?.code ?? ''),
  );
  return failed ? codeErrorAt(failed, messages, scenario) : null;
}

/** Explains why work remains at the end: a statement fails on every attempt, or a code path has no `commit offset`. */
export function explainStuckRun({ trace, invariants }: Run, messages: Messages, scenario: Scenario): LocalText | null {
  if (!invariants.some(({ name, verdict }) => name === 'drained' && verdict === 'violated')) return null;
  const operations = eventsOf(trace, 'operation');
  const statements = operations.filter(({ name }) => name === 'sql');
  const failed = statements.findLast(({ error, fault }) => error && !fault);
  const attempts = statements.filter(({ actor, sql }) => actor === failed?.actor && sql?.text === failed.sql?.text);
  const code = failed && findProcessCode(failed.actor, scenario)?.code;
  const failsAgain = failed && attempts.at(-1) === failed && attempts.at(-2)?.error;
  // An `on` section does not catch errors raised inside it.
  const isCaught = code && findErrorSection(failed.error?.code ?? '', code) && isInMainSection(failed, code);
  const codeError = failsAgain && !isCaught ? codeErrorAt(failed, messages, scenario) : null;
  if (failed && codeError?.line)
    return challengeTexts.failsAgain(codeError.line, failed.actor, asSentence(codeError.why));
  const last = statements.findLast(({ actor }) => findProcessCode(actor, scenario)?.role === 'handler');
  const hasCommitted = operations.some(({ name, id }) => name === 'commit-offset' && id > (last?.id ?? 0));
  return last && !hasCommitted ? challengeTexts.noOffsetCommit(last.actor) : null;
}

function asSentence({ en, ru }: LocalText): LocalText {
  const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
  return { en: capitalize(en), ru: capitalize(ru) };
}

function findProcessCode(actor: string, { processes }: Scenario) {
  const process = findInstanceSpec(actor, processes);
  if (process?.programOptions.code === undefined) return null;
  const role = process.program as CodeRole;
  return { name: process.name, role, code: parseCode(process.programOptions.code, role) };
}

function statementAt({ sql }: OperationDone, code: Code) {
  return findStatement(code, sql?.text ?? '');
}

/** Whether the statement is outside the code's `on` sections. */
function isInMainSection(operation: OperationDone, code: Code): boolean {
  return Boolean(statementAt(operation, { ...code, catches: [] }));
}

const noActiveTransaction = '25P01';

function codeErrorAt(failed: OperationDone, messages: Messages, scenario: Scenario): StudentCodeError | null {
  const process = findProcessCode(failed.actor, scenario);
  if (!failed.sql || !process) return null;
  const { text } = failed.sql;
  const statement = statementAt(failed, process.code);
  const offset = textOffset(text, failed.error?.position ?? 1);
  const line = statement ? statement.line + lineAt(text, offset) - 1 : null;
  const sqlState = failed.error?.code ?? '';
  const message = messages.get(failed.id) ?? sqlState;
  const details = { sourceText: statement?.text ?? text, sentText: text, offset, message };
  const isLateRollback =
    sqlState === noActiveTransaction &&
    statement?.savepoint === 'rollback-to' &&
    !isInMainSection(failed, process.code);
  const why = isLateRollback
    ? codeTexts.lateRollbackTo
    : (explainParameterError(details, availableFields(process.name, scenario)) ?? challengeTexts.postgres(message));
  return new StudentCodeError(`code:${process.name}`, line, why);
}
