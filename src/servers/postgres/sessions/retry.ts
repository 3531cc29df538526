import type { UnsupportedWait } from '../../../common/model/refusal.js';
import { EngineRefusal } from '../database.js';
import { changedSequences, maxSequences, rereadSequences, setSequences } from './sequences.js';
import type { CallOutcome, SessionScheduler } from './session-scheduler.js';
import type { BlockedStatement, SessionState } from './session-state.js';
import { haveChanged } from './skipped-rows.js';

/**
 * Runs a blocked statement again, so that it behaves as if it had continued from its wait. It may have to wait again.
 * @throws EngineRefusal if other sessions have done something meanwhile that would change its result.
 */
export function retryStatement(
  scheduler: SessionScheduler,
  session: SessionState,
  blocked: BlockedStatement,
): CallOutcome {
  const { backend, identity, parking } = scheduler.services;
  const { call, clock, sequencesBefore: sequences, work } = blocked;
  const refusal = (kind: UnsupportedWait['kind'], words = '') =>
    new EngineRefusal('waits', [session.name], { kind, words });
  const changed = blocked.watched.find((rows) => haveChanged(scheduler, session, rows));
  if (changed) throw refusal('conflict', changed.table.name);
  if (!session.transaction && session.prepared) {
    scheduler.parkActive(session.name);
    backend.runInternal(identity.asServerSql());
    parking.finishPrepared(session, 'ROLLBACK');
  }
  scheduler.switchTo(session);
  // Rewind the sequences, so that the retry gets the same values as the first attempt.
  const beforeRetry = rereadSequences(backend, identity, sequences);
  setSequences(backend, identity, sequences);
  session.blocked = null;
  const turn = scheduler.run(session, call, clock, work?.queries);
  if (sequences.length > 0) {
    // An aborted transaction rejects internal queries too.
    if (turn.result.transaction === 'aborted') scheduler.parkActive(session.name);
    // Move the sequences forward again, past the values that other sessions have used.
    const current = rereadSequences(backend, identity, sequences);
    setSequences(backend, identity, maxSequences(beforeRetry, current));
    const usedByOthers = changedSequences(work?.sequences ?? [], beforeRetry);
    // After its wait, the statement took the same values as they did.
    if (changedSequences(usedByOthers, current).length > 0) throw refusal('sequence');
  }
  return turn;
}
