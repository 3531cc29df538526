import type { FileLine } from '../../../common/model/file-line.ts';
import { textOffset } from '../../../common/model/sql.ts';
import { UNSUPPORTED_SQL_CODES } from '../../../common/model/unsupported-sql.ts';
import { statementFrame } from '../../../common/text/statement-frame.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { LimitExceeded } from '../../../servers/postgres/database.ts';
import { InvalidSqlFound } from '../../engine/expectations/invalid-sql.ts';
import { UnsupportedAtStartupError } from '../../engine/external-handler/driver-sessions.ts';
import type { ErrorNote, Hint } from '../../engine/recorder.ts';
import type { FailedStatement, ScenarioFailed, ScenarioProblem, SetupStopped } from '../../engine/scenario-failed.ts';
import { StepRefused } from '../../engine/step-runner.ts';
import type { Wording } from '../../messages/wordings.ts';
import { stopText } from '../../stored/problems/stop.ts';
import { locationPrefix } from './included-location.ts';
import { describeSqlError } from './sql-error.ts';

const frameIndent = '  ';
const frameColumns = 80;

/** Formats a definition that PostgreSQL rejected: `file:line: subject: message`, then the position in the statement. */
export function scenarioFailedText(
  failed: ScenarioFailed,
  file: string,
  wording: Wording,
  included?: FileLine,
): string {
  const { subject, line, problem, statement } = failed;
  return [
    `${locationPrefix(included ?? { file, line })}${escapeControlChars(subject)}: ${escapeControlChars(problemText(problem, wording))}`,
    ...frameLines(statement),
    ...(failed instanceof InvalidSqlFound && failed.hint
      ? [hintText({ kind: failed.hint, line, code: failed.found.code }, wording)]
      : []),
  ].join('\n');
}

export function problemText(problem: ScenarioProblem, wording: Wording): string {
  const { failure } = wording;
  switch (problem.kind) {
    case 'postgres':
      return describeSqlError(problem, wording);
    case 'refused':
      return failure.refused(problem.words);
    case 'changes-something':
      return failure.invariantWrites(problem.message);
    case 'no-query':
      return failure.noQuery;
    case 'transaction-left-open':
      return failure.transactionLeftOpen;
    case 'extension-in-use':
      return failure.extensionInUse(problem.extension, problem.schema);
    case 'renamed-schema':
      return failure.renamedSchema(problem.schema);
    case 'no-table':
      return failure.noTable(problem.table, problem.known.join(', '));
    case 'no-column':
      return failure.noColumn(problem.table, problem.column, problem.known.join(', '));
  }
}

export function setupStoppedText({ subject, line, reason }: SetupStopped, file: string, wording: Wording): string {
  const place = line === null ? file : `${file}:${line}`;
  return `${place}: ${escapeControlChars(subject)}: ${limitText(reason instanceof LimitExceeded ? reason : null, wording)}`;
}

/** Names the exceeded limit and how to raise it. Pass null if PostgreSQL stopped responding. */
export function limitText(exceededLimit: LimitExceeded | null, wording: Wording): string {
  return stopText({ why: exceededLimit?.limit ?? 'broken', limit: exceededLimit?.value ?? null }, wording);
}

/** {@link unsupportedSentence}, prefixed with the step's position. */
export function unsupportedText(refused: StepRefused, file: string, wording: Wording): string {
  const { step, line } = refused;
  const place =
    line === null ? `${file}: ${wording.failure.afterTheSteps}` : `${file}:${line}: ${wording.failure.stepLabel(step)}`;
  return `${place}: ${unsupportedSentence(refused, wording)}`;
}

/** Says what the engine does not support, and what to do instead. */
export function unsupportedSentence(
  { unsupported }: Pick<StepRefused, 'unsupported'>,
  { failure, programReport }: Wording,
): string {
  const [session = '', otherSession = ''] = unsupported.sessions.map(escapeControlChars);
  // For `refused-sql`, an `UnsupportedSqlCode` follows the two names.
  const [, , unsupportedCode] = unsupported.sessions;
  const { reason } = unsupported;
  const code = reason === 'refused-sql' ? UNSUPPORTED_SQL_CODES.find((code) => code === unsupportedCode) : undefined;
  const sentence = failure.engine[reason](session, otherSession, code ? failure.unsupportedSql[code].why : '');
  if (code === 'transaction-id') return `${sentence} ${failure.transactionIdAdvice(otherSession)}`;
  return unsupported instanceof UnsupportedAtStartupError && unsupported.isMigration
    ? `${sentence} ${programReport.refusedAtStart}`
    : sentence;
}

/** Says why a report ends early. For an ordinary SQL error, refers to stderr instead of quoting PostgreSQL. */
export function abortText(error: StepRefused | ScenarioFailed, file: string, wording: Wording): string {
  if (error instanceof StepRefused) return unsupportedSentence(error, wording);
  const { subject, line, problem } = error;
  const description = problem.kind === 'postgres' ? wording.failure.postgresRefuses : problemText(problem, wording);
  return `${file}:${line}: ${escapeControlChars(subject)}: ${escapeControlChars(description)}`;
}

/** PostgreSQL's messages for unexpected errors, for the scenario's author. */
export function notesText(
  notes: readonly (ErrorNote & { readonly included?: FileLine | undefined })[],
  file: string,
  wording: Wording,
): string {
  // A malformed record is no mistake in the scenario, and the report has explained it at each step.
  return notes
    .filter(({ missingValue }) => !missingValue?.defect)
    .flatMap((note) => {
      const { step, line, statement, position, included } = note;
      const located = statement === null ? null : { text: statement, position };
      return [
        `${file}:${line}: ${wording.failure.stepLabel(step)}: ${locationPrefix(included)}${escapeControlChars(describeSqlError(note, wording))}`,
        ...(position === null ? [] : frameLines(located)),
      ];
    })
    .map((line) => `${line}\n`)
    .join('');
}

export function hintText(hint: Hint, wording: Wording): string {
  if (hint.kind === 'engine-crash') return engineCrashText(hint.statement, wording);
  return hint.kind === 'data-error' ? wording.failure.dataError(hint.code) : wording.failure.caughtError(hint.code);
}

export function engineCrashText(statement: string, { failure }: Wording): string {
  const text = statement.trim().replaceAll(/\s+/g, ' ');
  return [failure.engineCrash, ...frameLines({ text, position: null }), failure.tryRealServer].join('\n');
}

function frameLines(statement: FailedStatement | null): string[] {
  if (!statement) return [];
  const { text, position } = statement;
  // Without a position, show the first line that is not blank.
  const sql = position === null ? text.replace(/^\s*\n/, '') : text;
  const [line = '', caret = ''] = statementFrame(sql, position ?? 1, frameColumns - frameIndent.length);
  return (position === null ? [line] : [...headLines(statement), line, caret]).map((row) => frameIndent + row);
}

/** The first line of a statement from a file, if the error is further down. */
function headLines({ text, position, isFromFile }: FailedStatement): string[] {
  const linesAbove = text.slice(0, textOffset(text, position ?? 1)).split('\n').length - 1;
  if (!isFromFile || linesAbove === 0) return [];
  const [head = ''] = statementFrame(text, 1, frameColumns - frameIndent.length);
  return linesAbove === 1 ? [head] : [head, '  ...'];
}
