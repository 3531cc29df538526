import type { Row } from '../../../common/model/sql.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { QueryAnswered } from '../../trace/store-event.ts';
import type { CheckedRun, InvariantQuery } from './checked-run.ts';

/** Finds the result that a violated custom invariant reports. */
export function findViolatingResult(
  { name, when }: InvariantQuery,
  trace: readonly TraceEvent[],
): QueryAnswered | undefined {
  const results = eventsOf(trace, 'query-answered').filter(
    ({ invariant, rows }) => invariant === name && rows.length > 0,
  );
  return when === 'always' ? results[0] : results.at(-1);
}

const identifierSeparator = /[^\p{L}\p{N}_$]+/u;
const numberPattern = /^-?[\d.]+$/;

export function mentionsTable({ sql }: InvariantQuery, table: string): boolean {
  return sql.toLowerCase().split(identifierSeparator).includes(table.toLowerCase());
}

/**
 * For each of the first `count` rows of a custom invariant's result, returns the index of the event that caused it. If
 * the query could not run after every step, uses the last change that could have caused it.
 */
export function locateByQueries(
  { trace, stepAnswers = [] }: CheckedRun,
  query: InvariantQuery,
  count: number,
): number[] {
  const violatingResult = findViolatingResult(query, trace);
  const rows = violatingResult?.rows ?? [];
  if (violatingResult && query.when) {
    const earlierEvents = trace.slice(0, trace.indexOf(violatingResult));
    const lastCommitIndex = Math.max(
      0,
      earlierEvents.findLastIndex(({ kind }) => kind === 'rows-committed'),
    );
    return rows.slice(0, count).map(() => (query.when === 'always' ? lastCommitIndex : trace.length - 1));
  }
  const answers = stepAnswers.filter(({ invariant }) => invariant === query.name);
  const firstValues = rows.map(([first]) => first);
  return rows.slice(0, count).map((row) => {
    // A count or sum in the row may change while the violation persists. The first column usually identifies the row.
    const [firstValue] = row;
    const isFirstValueUnique = firstValues.indexOf(firstValue) === firstValues.lastIndexOf(firstValue);
    const isSameRow = (other: Row) =>
      isFirstValueUnique ? other[0] === firstValue : other.every((value, index) => value === row[index]);
    const isSingleNumber = rows.length === 1 && row.length === 1 && numberPattern.test(firstValue ?? '');
    const hasViolation = (result: QueryAnswered) =>
      isSingleNumber ? result.rows.length > 0 : result.rows.some(isSameRow);
    const lastPassing = answers.findLastIndex((result) => !hasViolation(result));
    // A query that returns rows from the start asserts something about the final state, such as the final stock.
    if (lastPassing < 0 && answers.length > 0) return trace.length - 1;
    const lastPassingStep = answers[lastPassing]?.step ?? -1;
    const firstFailingStep = answers[lastPassing + 1]?.step ?? Number.POSITIVE_INFINITY;
    return findLastChange(query, trace, lastPassingStep, firstFailingStep);
  });
}

/**
 * Finds the last change that could affect the query, in steps `after` (exclusive) to `upTo`. The query may also read
 * the clock, or read a table through a view.
 */
function findLastChange(query: InvariantQuery, trace: readonly TraceEvent[], after: number, upTo: number): number {
  let lastQueriedTableChange: number | undefined;
  let lastOtherChange: number | undefined;
  let lastStepStart = 0;
  let step = 0;
  for (const [index, event] of trace.entries()) {
    if (event.kind === 'step-began') step = event.step;
    if (step <= after || step > upTo) continue;
    if (event.kind === 'step-began') lastStepStart = index;
    if (event.kind === 'clock-advanced') lastOtherChange = index;
    if (event.kind !== 'rows-committed' || event.database !== query.database) continue;
    if (event.changes.some(({ table }) => mentionsTable(query, table))) lastQueriedTableChange = index;
    else lastOtherChange = index;
  }
  return lastQueriedTableChange ?? lastOtherChange ?? lastStepStart;
}
