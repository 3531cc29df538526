import { present } from '../../../common/base/assert.js';
import type { UnsupportedWait } from '../../../common/model/refusal.js';
import { EngineRefusal } from '../database.js';
import type { SessionCall } from '../session-call.js';
import { identifier, literal } from '../sql/quote.js';
import { changedSequences, maxSequences, readSequences, setSequences } from './sequences.js';
import type { CallOutcome, SessionScheduler } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { BlockedStatement, SessionState } from './session-state.js';
import { findRows, type TargetRows } from './target-rows.js';

/**
 * Runs a blocked statement again, so that it behaves as if it had continued from its wait. It may have to wait again.
 * @throws EngineRefusal if other sessions have done something meanwhile that would change its result.
 */
export function retryStatement(
  services: SessionServices,
  scheduler: SessionScheduler,
  session: SessionState,
  blocked: BlockedStatement,
): CallOutcome {
  const { backend, identity, parking } = services;
  const { call, rows, clock, sequencesBefore: sequences, parent } = blocked;
  const refusal = (kind: UnsupportedWait['kind'], words = '') =>
    new EngineRefusal('waits', [session.name], { kind, words });
  if (parent?.isReplaced) throw refusal('parent', parent.table.name);
  if (rows?.needsOldVersions) throw refusal('key-share');
  if (!session.transaction && session.prepared) {
    scheduler.parkActive(session.name);
    backend.runInternal(identity.asServerSql());
    parking.finishPrepared(session, 'ROLLBACK');
  }
  scheduler.switchTo(session);
  // Rewind the sequences, so that the retry gets the same values as the first attempt.
  const names = sequences.map(({ name }) => name).filter((name) => name !== 'inbox_sim.uuid');
  const beforeRetry = sequences.length === 0 ? [] : readSequences(backend, identity, names);
  if (changedSequences(blocked.sequencesAfter, beforeRetry).length > 0) throw refusal('sequence');
  setSequences(backend, identity, sequences);
  session.blocked = null;
  session.retryOrder = blocked.order;
  const turn = scheduler.run(session, rows ? { ...call, text: rows.retrySql() } : call, clock);
  session.retryOrder = null;
  if (sequences.length > 0) {
    // An aborted transaction rejects internal queries too.
    if (turn.result.transaction === 'aborted') scheduler.parkActive(session.name);
    // Move the sequences forward again, past the values that other sessions have used.
    const current = readSequences(backend, identity, names);
    setSequences(
      backend,
      identity,
      maxSequences(beforeRetry, current).filter(({ name }) => sequences.some((each) => each.name === name)),
    );
  }
  if (!turn.wait && rows && turn.result.transaction === 'open') lockSkippedRows(services, session, rows, call, turn);
  return turn;
}

/** A server keeps the lock on a row that no longer matches after the wait. The retry skipped it, so lock it now. */
function lockSkippedRows(
  { backend }: SessionServices,
  session: SessionState,
  rows: TargetRows,
  call: SessionCall,
  { result }: CallOutcome,
): void {
  const { form, keys, table } = rows;
  if (keys.length === 0 || result.answer?.kind !== 'done') return;
  const count = result.answer.result.rows.length;
  const found = form.kind === 'lock' ? rows.intersect(findRows(backend, form, table, call)) : [];
  // If a LIMIT stopped the statement, the remaining rows stay unlocked.
  const last = found.length > count ? rows.indexOf(present(found[count - 1], 'last row')) : keys.length - 1;
  const columns = table.key.map((column) => `"!".${identifier(column)}`).join(', ');
  const tuples = keys.slice(0, last + 1).map((key) => `(${key.map((value) => literal(value ?? '')).join(', ')})`);
  const text = `SELECT FROM ${table.source} "!" WHERE (${columns}) IN (${tuples.join(', ')}) FOR ${form.strength}`;
  const { wait } = backend.waitDetector.cancelOnWait(() => backend.script(text));
  if (wait) throw new EngineRefusal('waits', [session.name], { kind: 'rows', words: table.name });
}
