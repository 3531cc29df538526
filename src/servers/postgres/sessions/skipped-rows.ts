// ON CONFLICT DO NOTHING finds a conflicting row without a snapshot, and does not lock it. So does a write whose error
// is caught. If another session changes that row during a wait, the retry could make a different decision.

import { rowTextSql } from '../changes/row-text.js';
import { sendCall } from '../session-call.js';
import { parseAwaitedTuple } from './classify-wait.js';
import type { Attempt } from './partial-work.js';
import type { SessionScheduler } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { PartialWork, SessionState, WatchedRows } from './session-state.js';
import { type DatabaseFacts, type TableFacts, withPartitions } from './table-facts.js';
import { accessExclusive, accessShare } from './table-locks.js';
import { findConflictInserts, parseValuesInsert } from './values-insert.js';

const probeName = '"inbox_sim trial"';

/**
 * Removes the rows that an INSERT ... VALUES skipped before its wait, so that they stay skipped. Returns null for other
 * statements, which need {@link watchRows}. The backend must be switched to `session`.
 */
export function omitSkippedRows(
  { backend, limits, parking }: SessionServices,
  session: SessionState,
  attempt: Attempt,
  context: string,
): Attempt | null {
  const facts = parking.facts(session.database);
  const insert = parseValuesInsert(attempt.call);
  const table = insert && facts.byName.get(insert.table);
  if (!insert || !table || withPartitions(table, facts).some(({ runsCode }) => runsCode)) return null;
  if (insert.rowCount === 1) return attempt;
  // The sequence values of the omitted rows would go to other rows.
  if (attempt.sequences.length > 0 || !parseAwaitedTuple(context)?.isKey) return null;
  const remaining = new Set(Array.from({ length: insert.rowCount }, (_, row) => row));
  backend.runInternal(session.transaction ? `SAVEPOINT ${probeName}` : 'BEGIN');
  for (const row of remaining) {
    const { reply } = backend.waitDetector.cancelOnWait(() => sendCall(backend, insert.withRows([row]), limits));
    if (reply.failure) break;
    if (reply.results.at(-1)?.tag === 'INSERT 0 0') remaining.delete(row);
  }
  backend.runInternal(session.transaction ? `ROLLBACK TO ${probeName}; RELEASE ${probeName}` : 'ROLLBACK');
  return remaining.size === insert.rowCount ? attempt : { ...attempt, call: insert.withRows([...remaining]) };
}

/** Reads the rows that must not change during the wait. `context` is the CONTEXT of the wait. */
export function watchRows(
  scheduler: SessionScheduler,
  session: SessionState,
  work: PartialWork,
  context: string,
): WatchedRows[] {
  const tables = findTablesToWatch(scheduler.services.parking.facts(session.database), work, context);
  return tables.map((table) => ({ table, rows: readUntouchedRows(scheduler, session, table) }));
}

/** Whether another session has updated or deleted one of the rows, even without committing. */
export function haveChanged(scheduler: SessionScheduler, session: SessionState, { table, rows }: WatchedRows): boolean {
  if (rows.length === 0) return false;
  const current = new Set(readUntouchedRows(scheduler, session, table));
  return rows.some((row) => !current.has(row));
}

function findTablesToWatch(facts: DatabaseFacts, work: PartialWork, context: string): TableFacts[] {
  const inserts = work.queries.flatMap(({ text }) => findConflictInserts(text));
  const awaited = parseAwaitedTuple(context);
  return [...facts.byName.values()].filter((table) => {
    const modes = work.tableLocks.filter((lock) => lock.table === table.name).map(({ mode }) => mode);
    // The rows of a partitioned table are watched in its partitions.
    const isPartitioned = table.source === table.target;
    if (isPartitioned || modes.includes(accessExclusive) || !modes.some((mode) => mode > accessShare)) return false;
    const intoTable = inserts.filter((insert) => {
      // A view may write to any table.
      const target = facts.byName.get(insert.table);
      return !target || withPartitions(target, facts).includes(table);
    });
    const waitsAtOnlyRow =
      intoTable.length === 1 && intoTable[0]?.rowCount === 1 && awaited?.isKey && awaited.relation === table.name;
    return work.caughtError || (intoTable.some(({ doesNothing }) => doesNothing) && !waitsAtOnlyRow);
  });
}

/** The committed rows that no open transaction of another session has changed. */
function readUntouchedRows(scheduler: SessionScheduler, session: SessionState, table: TableFacts): string[] {
  const { backend, identity, sessions } = scheduler.services;
  scheduler.parkActive(session.name);
  identity.clear();
  const changed = new Set(
    [...sessions.values()]
      .filter((other) => other !== session && other.database === session.database)
      .flatMap(({ transaction }) => transaction?.image?.levels.flatMap(({ changes }) => changes) ?? [])
      .map(([, , , , before]) => before),
  );
  const { rows } = backend.runInternal(`SELECT ${rowTextSql('"!"')} FROM ${table.source} "!"`);
  return rows.flatMap(([row]) => (row && !changed.has(row) ? [row] : []));
}
