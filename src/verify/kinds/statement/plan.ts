import { compareStrings } from '../../../common/base/compare.ts';
import type { JournalStatement } from '../../harness/journal.ts';
import { databaseCount } from '../../model/database-names.ts';
import { type StatementFault, serialWorkload } from '../../model/schedule.ts';
import { lockingReadName, qualifiedText, referencedTables } from '../../model/statement.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';

/** The maximum number of statement faults per database. */
const maxFaults = 24;

/**
 * Plans failures for each statement, at the first input that executes it in both baseline runs. A write outside a
 * transaction block is treated as a commit instead.
 */
export function planStatementFaults({
  service,
  baseline: { runs, idleWrites },
}: PlanningContext): ScheduleDraft<StatementFault>[] {
  const tables = runs[0].end.tables.flatMap(({ name }) => (idleWrites.includes(name) ? [] : name));
  const faults = new Map<string, StatementFault>();
  const appendedFaults = new Map<string, StatementFault>();
  for (const input of service.input.keys()) {
    const [firstCheckpoint, secondCheckpoint] = runs.map(({ checkpoints }) => checkpoints[input + 1]);
    const add = (shape: string | null, trouble: StatementFault['trouble'], targetFaults = faults) => {
      const key = JSON.stringify([shape, trouble]);
      if (!targetFaults.has(key)) targetFaults.set(key, { kind: 'statement', input, shape, trouble });
    };
    const statements = (firstCheckpoint?.statements ?? [])
      .filter(({ shape }) => secondCheckpoint?.statements.some((statement) => statement.shape === shape))
      .filter(
        (statement) => statement.kind === 'begin' || referencedTables(qualifiedText(statement), tables).length > 0,
      )
      .sort((first, second) => compareStrings(first.shape, second.shape));
    const writes = statements.filter(({ kind }) => kind === 'write');
    const maxWritesBefore = ({ database }: JournalStatement) =>
      Math.max(1, ...writes.map((write) => (write.database === database ? (write.writesBefore ?? 0) : 0)));
    for (const statement of statements)
      for (const trouble of applicableErrors(statement, maxWritesBefore(statement))) add(statement.shape, trouble);
    for (const { kind, shape, writesBefore } of statements) {
      if (kind === 'write' && writesBefore === 0) add(shape, 'deadlock', appendedFaults);
      if (kind === 'read' && !writesBefore && lockingReadName(shape)) add(shape, 'read-only', appendedFaults);
    }
    if (firstCheckpoint?.hasLoggedIn && secondCheckpoint?.hasLoggedIn && input > 0) add(null, 'starting-up');
  }
  for (const key of faults.keys()) appendedFaults.delete(key);
  return [...faults.values(), ...appendedFaults.values()]
    .slice(0, maxFaults * databaseCount(service))
    .map((fault) => ({ workload: serialWorkload, faults: [fault] }));
}

/** Returns the errors that come first, so that the limit on statement faults drops them last. */
function applicableErrors(
  { kind, writesBefore }: JournalStatement,
  maxWritesBefore: number,
): StatementFault['trouble'][] {
  if (kind === 'begin') return ['dead-connection'];
  if (kind === 'read') return ['timeout'];
  if (kind !== 'write' || writesBefore === null) return [];
  if (writesBefore === 0) return ['read-only'];
  return writesBefore === maxWritesBefore ? ['deadlock', 'dead-connection'] : ['deadlock'];
}
