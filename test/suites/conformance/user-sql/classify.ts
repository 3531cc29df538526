import { formatOutcome, formatRows, type Outcome, type RowCounts, sumRows } from './outcome.ts';
import type { ProductRun, Target } from './product.ts';
import type { ReferenceOutcome, ReferenceRun } from './reference.ts';
import { type SqlCase, schemaLabel, type Workload } from './workload.ts';

export const verdicts = ['same', 'fallback', 'loud', 'silent'] as const;

interface Comparison {
  readonly verdict: (typeof verdicts)[number];
  /** The difference, or what inbox-sim said. */
  readonly detail: string;
}

export interface Finding extends Comparison {
  readonly target: Target;
  readonly workload: Workload;
  /** Null for the comparison of the final tables. */
  readonly sqlCase: SqlCase | null;
}

const same: Comparison = { verdict: 'same', detail: '' };

/** Returns a finding for each case, and then one for the final tables. */
export function classify(target: Target, workload: Workload, reference: ReferenceRun, product: ProductRun): Finding[] {
  return [
    ...workload.cases.map((sqlCase) => ({ sqlCase, ...compareCase(sqlCase, workload, reference, product) })),
    { sqlCase: null, ...compareTables(workload, reference, product) },
  ].map((comparison) => ({ ...comparison, target, workload }));
}

function compareCase(sqlCase: SqlCase, workload: Workload, reference: ReferenceRun, product: ProductRun): Comparison {
  const expected = reference.outcomes.get(sqlCase)!;
  const actual = product.outcomes.get(sqlCase);
  if (!actual) return { verdict: 'loud', detail: product.unsupported.get(sqlCase)! };
  if (formatOutcome(actual) === formatOutcome(expected)) return same;
  const error = 'error' in actual.reply ? actual.reply.error : null;
  if (sqlCase.hasBadData && error?.startsWith('22')) return same;
  const detail = `PostgreSQL: ${formatOutcome(expected)}\ninbox-sim:  ${formatOutcome(actual)}`;
  if (isFallback(expected, actual)) return { verdict: 'fallback', detail };
  const database = workload.databases.find(({ name }) => name === sqlCase.database)!;
  const warning = product.warnings.get(sqlCase) ?? product.warnings.get(database);
  return warning ? { verdict: 'loud', detail: warning } : { verdict: 'silent', detail };
}

function isFallback({ fallback }: ReferenceOutcome, actual: Outcome): boolean {
  if (!fallback) return false;
  const labels = formatOutcome(actual).match(/\w+\/\w+/g) ?? [];
  return labels.every((label) => label === schemaLabel(fallback.database, fallback.schema));
}

/** Leaves out what the cases changed, because each case already compares its own changes. */
function compareTables(workload: Workload, reference: ReferenceRun, product: ProductRun): Comparison {
  if (!product.finalRows) return { verdict: 'loud', detail: [...product.unsupported.values()].at(-1) ?? '' };
  const withoutChanges = (rows: RowCounts, outcomes: Iterable<Outcome>) =>
    sumRows(
      [rows],
      Array.from(outcomes, (outcome) => outcome.changes),
    );
  const difference = sumRows(
    [withoutChanges(product.finalRows, product.outcomes.values())],
    [withoutChanges(reference.finalRows, reference.outcomes.values())],
  );
  if (difference.size === 0) return same;
  const warning = workload.databases.map((database) => product.warnings.get(database)).find(Boolean);
  if (warning) return { verdict: 'loud', detail: warning };
  return { verdict: 'silent', detail: `inbox-sim, relative to PostgreSQL: ${formatRows(difference)}` };
}

/** Where inbox-sim has the server to itself and one database, it may refuse or warn only as the manual lists. */
export function isNeedlesslyLoud({ verdict, target, workload, sqlCase }: Finding): boolean {
  const isListed = sqlCase?.isRejected || ['current database', 'catalog of everything'].includes(sqlCase?.kind ?? '');
  return verdict === 'loud' && target.name !== 'url' && workload.databases.length === 1 && !isListed;
}
