// Finds and explains the line of a student's code or schema on which a run failed.

import { declaredName, findInstanceSpec } from '../../common/model/instance-name.ts';
import { textOffset } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import { tokenize } from '../../servers/postgres/sql/lexer.ts';
import { nameAt, skipModifiers } from '../../servers/postgres/sql/names.ts';
import { isWord } from '../../servers/postgres/sql/split.ts';
import { definesCode } from '../../servers/postgres/sql/statement-effects.ts';
import { InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { ScenarioFailed } from '../../simulator/engine/scenario-failed.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import {
  type Code,
  findStatement,
  leavesTransactionOpen,
  listInstructions,
  parseCode,
} from '../../simulator/programs/inline/code.ts';
import { codeTexts } from '../../simulator/programs/inline/code-texts.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import {
  explainParameterError,
  explainParameterInSchema,
} from '../../simulator/programs/inline/diagnosis/rejected-parameters.ts';
import { findErrorSection } from '../../simulator/programs/inline/execution.ts';
import { problemText } from '../../simulator/report/errors/failures.ts';
import { invalidStatementCodes } from '../../simulator/scenario/declared-errors.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { findRejectedName } from '../../simulator/trace/missing-value.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { availableFields } from './fields.ts';
import { inputTexts } from './inputs/texts.ts';
import { explainMissingValue } from './missing-value.ts';
import { challengeTexts, joinSentences } from './texts.ts';

const texts = {
  keepAsTable: (name: string) => ({
    en: `${name} must remain a table: the challenge checks the rows that are stored in it, and cannot read a view`,
    ru: `${name} должна остаться таблицей: задача проверяет сохранённые в ней строки, а представление (view) не читает`,
  }),
  noUniqueKey: {
    en: 'the columns in ON CONFLICT (…) must be a PRIMARY KEY or UNIQUE in the schema, and these are not',
    ru: 'колонки в ON CONFLICT (…) должны быть объявлены в схеме как PRIMARY KEY или UNIQUE, а у этих такого ключа нет',
  },
};

/** Thrown if the student's code cannot run at all. `line` is 1-based within the part. */
export class StudentCodeError extends Error {
  readonly part: string | null;
  readonly line: number | null;
  readonly why: LocalText;

  constructor(part: string | null, line: number | null, why: LocalText) {
    super(why.en);
    this.part = part;
    this.line = line;
    this.why = why;
  }
}

/** Thrown if the student's schemas lack a table or a column that the challenge needs. */
export class SchemaMismatchError extends StudentCodeError {
  constructor(problem: LocalText) {
    super(null, null, challengeTexts.keepTables(problem));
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
  for (const { name, schema } of databases) {
    const viewError =
      problem.kind === 'no-table' &&
      schema.kind === 'custom' &&
      findViewError(problem.table, `schema:${name}`, schema.sql);
    if (viewError) return viewError;
  }
  const isSomethingMissing = problem.kind.startsWith('no-');
  if (database?.schema.kind !== 'custom' || isSomethingMissing)
    return new SchemaMismatchError({ en: withoutAlias(why.en), ru: withoutAlias(why.ru) });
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

/** Invariants watch the rows of tables, so they cannot read a view. */
export function findViewError(table: string, part: string, sql: string): StudentCodeError | null {
  const tokens = tokenize(sql);
  const views = tokens.flatMap(
    (token, index) => (isWord(token, 'view') && nameAt(tokens, skipModifiers(tokens, index + 1))?.token) || [],
  );
  const view = views.find(({ value }) => value === table.split('.').at(-1));
  return view ? new StudentCodeError(part, lineAt(sql, view.start), texts.keepAsTable(view.value)) : null;
}

/** PostgreSQL's error messages, by operation id. */
type ServerMessages = ReadonlyMap<number, string>;

/** The statements that PostgreSQL rejected as invalid. */
export function listInvalidStatements({ trace }: Pick<Run, 'trace'>, scenario: Scenario): OperationDone[] {
  return eventsOf(trace, 'operation').filter(
    (operation) =>
      !operation.fault &&
      !findOmittedField(operation, scenario) &&
      (invalidStatementCodes.test(operation.error?.code ?? '') || hasUnboundParameter(operation, scenario)),
  );
}

/** A `:name` without a value is a syntax error, but the statement is valid if the challenge lets an input lack it. */
function findOmittedField(operation: OperationDone, { challenge, processes }: Scenario): string | null {
  const name = findRejectedName(operation);
  if (name === undefined || challenge?.kind !== 'fix') return null;
  const spec = findInstanceSpec(operation.actor, processes);
  const isOptional = (challenge.inputs?.kinds ?? []).some(
    ({ target, fields }) =>
      ('topic' in target ? spec?.consumer : spec?.name === target.endpoint) &&
      fields.some((field) => field.isOptional && field.name === name),
  );
  return isOptional ? name : null;
}

/** Whether the process has inline code that the student cannot change. */
export function isHiddenCode(actor: string, { challenge, processes }: Scenario): boolean {
  const spec = findInstanceSpec(actor, processes);
  const part = spec && !spec.module && challenge?.parts.find(({ id }) => id === `code:${declaredName(spec)}`);
  return Boolean(part && part.solution === null);
}

/** Finds the first invalid statement of the student's own code or schema. */
export function findCodeError(run: Run, messages: ServerMessages, scenario: Scenario): StudentCodeError | null {
  for (const operation of listInvalidStatements(run, scenario)) {
    if (!isHiddenCode(operation.actor, scenario)) return codeErrorAt(operation, messages, scenario, run.trace);
    // An error inside a function or a trigger has no position in the statement that called it.
    const schema = operation.error?.position ? undefined : findSchemaWithCode(operation.actor, scenario);
    if (schema) return new StudentCodeError(schema.id, null, challengeTexts.postgres(messages.get(operation.id) ?? ''));
  }
  return null;
}

/** The schema of the process's database, if the student can change it and it has a function or a trigger. */
function findSchemaWithCode(actor: string, { challenge, processes }: Scenario) {
  const id = `schema:${findInstanceSpec(actor, processes)?.database}`;
  return challenge?.parts.find((part) => part.id === id && part.solution !== null && definesCode(part.start));
}

/** An invalid statement of a process that the student cannot change. */
export interface HiddenError {
  readonly operation: OperationDone;
  readonly process: string;
  readonly message: string;
  /** What to report if the author's solution has the error too. */
  readonly codeError: StudentCodeError;
}

export function findHiddenError(run: Run, messages: ServerMessages, scenario: Scenario): HiddenError | null {
  const operation = listInvalidStatements(run, scenario).find(({ actor }) => isHiddenCode(actor, scenario));
  const process = operation && findProcessCode(operation.actor, scenario);
  const codeError = operation && codeErrorAt(operation, messages, scenario);
  if (!operation || !process || !codeError) return null;
  return { operation, process: process.name, message: withoutAlias(messages.get(operation.id) ?? ''), codeError };
}

/** The aliases of the challenge's own SQL mean nothing to a student. */
function withoutAlias(message: string): string {
  return message.replace(/\bcolumn \w+\.(\w+) does not exist/, 'column "$1" does not exist');
}

const protocolViolation = '08P01';

/** PostgreSQL accepts a statement with a student's own `$1`, and then misses its value. */
function hasUnboundParameter(operation: OperationDone, scenario: Scenario): boolean {
  const process = operation.error?.code === protocolViolation && findProcessCode(operation.actor, scenario);
  return Boolean(process && statementAt(operation, process.code)?.tokens.some(({ kind }) => kind === 'parameter'));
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
  if (failedOperation && codeError && isHiddenCode(failedOperation.actor, scenario))
    return joinSentences(challengeTexts.hiddenFailsAgain(failedOperation.actor), asSentence(codeError.why));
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

/** Whatever follows BEGIN is sent as a statement of its own. */
function findBeginLine(sentText: string, code: Code): number | null {
  const begins = listInstructions(code).filter((instruction) => instruction.kind === 'begin');
  return begins.find(({ modes }) => modes !== null && sentText.endsWith(modes))?.line ?? null;
}

const noActiveTransaction = '25P01';

function codeErrorAt(
  failedOperation: OperationDone,
  messages: ServerMessages,
  scenario: Scenario,
  trace: readonly TraceEvent[] = [],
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
  const line = statement ? statement.line + lineAt(text, offset) - 1 : findBeginLine(text, process.code);
  const sqlState = failedOperation.error?.code ?? '';
  const message = messages.get(failedOperation.id) ?? sqlState;
  const details = { sourceText: statement?.text ?? text, sentText: text, offset, message };
  if (message.startsWith('there is no unique or exclusion constraint'))
    return new StudentCodeError(`code:${process.name}`, line, texts.noUniqueKey);
  const omittedField = findOmittedField(failedOperation, scenario);
  if (omittedField) return new StudentCodeError(`code:${process.name}`, line, inputTexts.missingField(omittedField));
  const isLateRollback =
    sqlState === noActiveTransaction &&
    statement?.savepoint === 'rollback-to' &&
    !isInMainSection(failedOperation, process.code);
  const why = isLateRollback
    ? codeTexts.lateRollbackTo
    : (explainMissingValue(failedOperation, trace, scenario) ??
      explainParameterError(details, availableFields(process.name, scenario)) ??
      challengeTexts.postgres(message));
  return new StudentCodeError(`code:${process.name}`, line, why);
}
