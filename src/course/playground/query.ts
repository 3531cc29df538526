import { scenarioStart } from '../../common/base/time.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { SqlValue } from '../../common/model/sql.ts';
import type { Language } from '../../common/model/text.ts';
import { UNSUPPORTED_SQL_CODES, type UnsupportedSqlCode } from '../../common/model/unsupported-sql.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { ManualRunFailure } from '../../explore/stepping/manual-run.ts';
import { queryAt } from '../../explore/stepping/query-at.ts';
import { EngineBroken } from '../../servers/postgres/database.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { limitText, unsupportedSentence } from '../../simulator/report/errors/failures.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import type { PlaygroundContext } from './context.ts';
import { editMessages } from './edit-texts.ts';
import { toDisplayPicture } from './edited-picture.ts';
import { executeSpec, withExplainedErrors } from './execute-spec.ts';
import type { RunSpec } from './run-spec.ts';

export interface Query {
  readonly spec: RunSpec;
  /** The player's position, as the number of moments shown. */
  readonly at: number;
  readonly database: string;
  readonly sql: string;
}

export interface QueryResult {
  readonly tag: string;
  readonly columns: readonly string[];
  /** The first rows, with long values truncated. */
  readonly rows: readonly (readonly SqlValue[])[];
  readonly count: number;
}

const maxSqlChars = 10_000;
const maxShownRows = 100;
const maxShownChars = 1000;

/**
 * Runs one statement in a separate session, which sees only committed rows. The run is not affected.
 * @throws UsageError with PostgreSQL's message, or SetupAborted
 */
export async function query({ spec, at, database, sql }: Query, context: PlaygroundContext): Promise<QueryResult> {
  const { lang } = context;
  const words = editMessages[lang];
  if (sql.length > maxSqlChars) throw new UsageError(words.longSql(maxSqlChars));
  if (sql.trim() === '') throw new UsageError(words.notSql);
  const executed = await executeSpec(spec, context);
  const { loaded, edited, server } = executed;
  if (!loaded.scenario.databases.some(({ name }) => name === database))
    throw new UsageError(words.noDatabase(escapeControlChars(database)));
  const { trace } = edited.run;
  const eventCount = countShownEvents(trace, toDisplayPicture(executed), at);
  if (trace.slice(0, eventCount).some(({ kind }) => kind === 'run-stopped')) throw new UsageError(words.noQuery);
  const answer = await withExplainedErrors(queryAt(edited, eventCount, { database, sql }, server), loaded).catch(
    (error) => {
      throw error instanceof EngineBroken ? new UsageError(limitText(null, wordings[lang])) : error;
    },
  );
  if (!answer) throw new UsageError(words.notSql);
  if ('problems' in answer) throw new UsageError(explainRejection(answer, sql, lang));
  const { result, error, blockedBy } = answer.operation;
  if (blockedBy) throw new UsageError(words.blocked(blockedBy.join(', ')));
  if (result?.kind !== 'sql') throw new UsageError(`ERROR ${error?.code}: ${truncateValue(answer.message ?? '')}`);
  const { tag, columns, rows } = result;
  return { tag, columns, rows: rows.slice(0, maxShownRows).map((row) => row.map(truncateValue)), count: rows.length };
}

/** The simulator checks the statement as a step, but its diagnostics advise the author of a scenario file. */
function explainRejection({ problems: [problem], refused }: ManualRunFailure, sql: string, lang: Language): string {
  const words = editMessages[lang];
  const cannotRun = (statement: string, why: UnsupportedSqlCode) =>
    words.refusedSql(escapeControlChars(statement), wordings[lang].failure.unsupportedSql[why].why);
  if (problem?.code === 'refused-statement') return cannotRun(problem.args.words, problem.args.why);
  if (problem?.code === 'missing-parameter' || (problem && sql.includes('${'))) return words.noParameters;
  if (!refused) return words.notSql;
  const [, statement = '', code] = refused.unsupported.sessions;
  const why = UNSUPPORTED_SQL_CODES.find((known) => known === code);
  return why ? cannotRun(statement, why) : unsupportedSentence(refused, wordings[lang]);
}

function truncateValue(value: SqlValue): SqlValue {
  return value !== null && value.length > maxShownChars ? `${value.slice(0, maxShownChars)}…` : value;
}

/**
 * Returns the length of the shortest trace prefix that covers the operations, rows and clock of the first moments.
 */
function countShownEvents(trace: readonly TraceEvent[], { moments }: Picture, momentCount: number): number {
  const shownMoments = moments.slice(0, Math.max(0, momentCount));
  const step = shownMoments.at(-1)?.step ?? 1;
  const lengthThrough = (kind: 'step-began' | 'step-ended') => {
    const index = trace.findIndex((event) => event.kind === kind && event.step === step);
    return index < 0 ? trace.length : index + 1;
  };
  if (shownMoments.length > 0 && moments[momentCount]?.step !== step) return lengthThrough('step-ended');
  const momentsInStep = shownMoments.filter((moment) => moment.step === step);
  const changes = momentsInStep.flatMap((moment) => moment.changes);
  const operationsLeft = momentsInStep.flatMap(({ message }) => message?.id ?? []).reverse();
  let rowsLeft = changes.filter(({ kind }) => kind === 'row').length;
  let pendingClockTime = changes.findLast((change) => change.kind === 'clock')?.elapsed ?? null;
  let length = lengthThrough('step-began');
  while (length < trace.length && (operationsLeft.length > 0 || rowsLeft > 0 || pendingClockTime !== null)) {
    const event = trace[length++];
    if (event?.kind === 'operation' && event.id === operationsLeft.at(-1)) operationsLeft.pop();
    if (event?.kind === 'rows-committed') rowsLeft -= event.changes.length;
    if (event?.kind === 'clock-advanced' && event.clock - scenarioStart === pendingClockTime) pendingClockTime = null;
  }
  return length;
}
