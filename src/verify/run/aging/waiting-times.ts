// Finds the stored timestamps that unfinished work may be waiting on.

import type { Difference } from '../../compare/difference.ts';
import { type Row, rowEntry } from '../../compare/entries.ts';
import type { Roles } from '../../compare/roles/roles.ts';
import type { Journal } from '../../harness/journal.ts';
import type { StoredTime } from '../../model/aging.ts';
import type { State, Table } from '../../model/state.ts';
import { statementVerb } from '../../model/statement.ts';
import type { TimelineEvent } from '../../model/timeline.ts';
import { findExpiryChecks } from './expiry-checks.ts';
import { findClockTimes, hasKey, parseTimes, rowKey } from './stored-times.ts';

/** A run that has stopped short of its expected state. */
export interface StalledRun {
  readonly state: State;
  readonly expected: State;
  readonly differences: readonly Difference[];
  readonly roles: Roles;
  readonly journal: Pick<Journal, 'timeline' | 'statementTimes'>;
  readonly baselineValues: ReadonlySet<string | null>;
}

export interface WaitingTime extends StoredTime {
  /** True for a lease or a backoff in a table without business data. Any other time may be a business deadline. */
  readonly isLease: boolean;
  /** The timeline index of the last commit that wrote the row, or -1 if there is none. */
  readonly writtenAt: number;
}

/** Returns the tables whose rows stand for units of work. */
export const workQueues = (roles: Roles): string[] => roles.tablesWithRole('inbox', 'outbox', 'unsent-outbox', 'queue');

export function findWaitingTimes(run: StalledRun): WaitingTime[] {
  const { state, roles, differences } = run;
  if (differences.length === 0) return [];
  const queues = workQueues(roles);
  const unfinishedRows = state.tables.flatMap((table) =>
    findUnfinishedRows(table, queues.includes(table.name), run).map((row) => ({ table, row })),
  );
  const times = unfinishedRows.flatMap(({ table, row }) =>
    findTimesInWork(table, row, queues.includes(table.name), run),
  );
  if (!unfinishedRows.some(({ table }) => queues.includes(table.name))) return times;
  const lockTables = roles.tablesWithRole('tooling', 'background');
  const locks = state.tables
    .filter(({ name }) => lockTables.includes(name))
    .flatMap((table) => table.rows.flatMap((row) => findTimesInLock(table, row, run)));
  return [...times, ...locks];
}

function findUnfinishedRows(table: Table, isQueue: boolean, { differences, expected, roles }: StalledRun): Row[] {
  const items = differences.flatMap(({ sink, kind, item }) =>
    sink.kind === 'table' && sink.name === table.name && kind !== 'missing' ? [item] : [],
  );
  if (items.length === 0 && !isQueue) return [];
  const finalRows = expected.tables.find(({ name }) => name === table.name)?.rows ?? [];
  return table.rows.filter((row) => {
    const entry = rowEntry(table, row);
    const values = new Map([...entry.item, ...entry.leaves.map(({ path, text }) => [path, text] as const)]);
    if (items.some((item) => item.every(([field, value]) => values.get(field) === value))) return true;
    // A numeric status is not compared, so look for a value that baseline rows have only before they are finished.
    return entry.leaves.some((leaf) => {
      const columnIndex = table.columns.findIndex(({ name, isKey }) => name === leaf.path && !isKey);
      const isStatus = isQueue && columnIndex >= 0 && leaf.type === 'number';
      return (
        isStatus &&
        roles.isUnfinished(entry, leaf) &&
        finalRows.every((finalRow) => finalRow[columnIndex] !== leaf.text)
      );
    });
  });
}

/**
 * A claim or a failed attempt updates its timestamp, so updated columns come first. In a queue they count even without
 * an expiry check, because the sweeper may not have run yet. Any other column needs an expiry check.
 */
function findTimesInWork(table: Table, row: Row, isQueue: boolean, run: StalledRun): WaitingTime[] {
  const { firstVersion, writtenAt } = traceRow(table, row, run.journal.timeline);
  const sink = { kind: 'table', name: table.name } as const;
  const isCleanup = (shape: string) =>
    run.roles.kindOf(sink) === 'outbox' && statementVerb(shape).toLowerCase() === 'delete';
  const times = findClockTimes(table, row, run.state.period.from, run.baselineValues);
  const timesWithExpiryCheck = times.filter((time) =>
    findExpiryChecks(run.journal.statementTimes, time).some(({ shape }) => !isCleanup(shape)),
  );
  const updatedTimes = times.filter(({ column, value }) => !hasKey(table, firstVersion, [[column, value]]));
  const updatedAndChecked = updatedTimes.filter((time) => timesWithExpiryCheck.includes(time));
  const waitingTimes = new Set([
    ...(isQueue ? updatedTimes : []),
    ...(updatedAndChecked.length > 0 ? updatedAndChecked : timesWithExpiryCheck),
  ]);
  const leases = updatedAndChecked.length > 0 ? updatedAndChecked : updatedTimes;
  const hasNoBusinessData = run.roles.holdsOnlyMessages(sink);
  return [...waitingTimes].map((time) => ({ ...time, writtenAt, isLease: hasNoBusinessData && leases.includes(time) }));
}

/** A worker may also wait for a lock in a separate table, which expires in the future. */
function findTimesInLock(table: Table, row: Row, { state, journal, baselineValues }: StalledRun): WaitingTime[] {
  return findClockTimes(table, row, state.period.from, baselineValues)
    .filter(({ value }) => parseTimes(value).some((time) => time > state.period.to))
    .filter((time) => findExpiryChecks(journal.statementTimes, time).length > 0)
    .map((time) => ({ ...time, isLease: true, writtenAt: traceRow(table, row, journal.timeline).writtenAt }));
}

/** Returns the row's first version, and the timeline index of its last write. */
function traceRow(table: Table, row: Row, timeline: readonly TimelineEvent[]) {
  const key = rowKey(table, row);
  const writes = timeline.flatMap((event, at) =>
    (event.kind === 'commit' ? event.rows : [])
      .filter((change) => change.table === table.name)
      // The proxy omits the values of a very long row, so such a change may be to this row.
      .map(({ before, after }) => ({ at, version: before ?? after ?? row }))
      .filter(({ version }) => hasKey(table, version, key)),
  );
  return { firstVersion: writes[0]?.version ?? row, writtenAt: writes.at(-1)?.at ?? -1 };
}
