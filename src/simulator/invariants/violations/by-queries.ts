import type { Row } from '../../../common/model/sql.js';
import type { TraceEvent } from '../../trace/event.js';
import type { QueryAnswered } from '../../trace/store-event.js';
import type { CheckedRun, InvariantQuery } from './checked-run.js';

export function lastQueryResult(name: string, trace: readonly TraceEvent[]): QueryAnswered | undefined {
  return trace.findLast((event): event is QueryAnswered => event.kind === 'query-answered' && event.invariant === name);
}

export function namesTable({ sql }: InvariantQuery, table: string): boolean {
  return sql
    .toLowerCase()
    .split(/[^\p{L}\p{N}_$]+/u)
    .includes(table.toLowerCase());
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
  const rows = lastQueryResult(query.name, trace)?.rows ?? [];
  const answers = stepAnswers.filter(({ invariant }) => invariant === query.name);
  const firstValues = rows.map(([first]) => first);
  return rows.slice(0, count).map((row) => {
    // A count or sum in the row may change while the violation persists. The first column usually identifies the row.
    const isKey = firstValues.indexOf(row[0]) === firstValues.lastIndexOf(row[0]);
    const isSame = (other: Row) => (isKey ? other[0] === row[0] : other.every((value, index) => value === row[index]));
    const isTotal = rows.length === 1 && row.length === 1 && /^-?[\d.]+$/.test(row[0] ?? '');
    const lastPassing = answers.findLastIndex(({ rows: then }) => (isTotal ? then.length === 0 : !then.some(isSame)));
    // A query that returns rows from the start asserts something about the final state, such as the final stock.
    if (lastPassing < 0 && answers.length > 0) return trace.length - 1;
    return lastChange(
      query,
      trace,
      answers[lastPassing]?.step ?? -1,
      answers[lastPassing + 1]?.step ?? Number.POSITIVE_INFINITY,
    );
  });
}

/**
 * Finds the last change that could affect the query, in steps `after` (exclusive) to `upTo`. The query may also read
 * the clock, or read a table through a view.
 */
function lastChange(query: InvariantQuery, trace: readonly TraceEvent[], after: number, upTo: number): number {
  const last: { named?: number; other?: number; began?: number } = {};
  let step = 0;
  for (const [index, event] of trace.entries()) {
    if (event.kind === 'step-began') step = event.step;
    if (step <= after || step > upTo) continue;
    if (event.kind === 'step-began') last.began = index;
    if (event.kind === 'clock-advanced') last.other = index;
    if (event.kind === 'rows-committed' && event.database === query.database)
      last[event.changes.some(({ table }) => namesTable(query, table)) ? 'named' : 'other'] = index;
  }
  return last.named ?? last.other ?? last.began ?? 0;
}
