import { EngineRefusal } from '../database.js';
import { type SessionCall, sendCall } from '../session-call.js';
import { type LockTag, lockKinds, lockModes } from './backend-locks.js';
import { advisoryLockSql, toAdvisoryLock } from './lock-request.js';
import type { StartedQuery } from './query-snapshots.js';
import { rereadSequences, type SequenceState, setSequences } from './sequences.js';
import type { SessionScheduler } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { PartialWork, SessionState } from './session-state.js';
import { keepSubtransactions, nestingLevel } from './subtransactions.js';
import { firstStrongMode, modeSql } from './table-locks.js';
import type { TableLock } from './transaction-image.js';

/** Everything needed to bring a canceled statement to its wait again. */
export interface Attempt {
  readonly call: SessionCall;
  readonly tag: LockTag;
  /** The queries before its previous wait, if any. */
  readonly queries: readonly StartedQuery[];
  /** The sequences that it used, with their state before it ran. */
  readonly sequences: readonly SequenceState[];
}

const savepoint = '"inbox_sim partial"';

/**
 * Canceling a statement undoes its writes and locks, which on a server would block other sessions during the wait. So
 * this runs it up to the wait again, keeps that work in a prepared transaction, and leaves the backend idle. Returns
 * null if the statement does not reach the same wait. The backend must be switched to `session`.
 */
export function holdPartialWork(
  scheduler: SessionScheduler,
  session: SessionState,
  attempt: Attempt,
): PartialWork | null {
  const { backend, parking } = scheduler.services;
  let work: PartialWork | null = null;
  const redo = () => {
    work = runUntilWait(scheduler.services, session, attempt);
    return work?.blocksOthers ?? false;
  };
  if (session.transaction) {
    scheduler.parkActive(session.name, redo);
    return work;
  }
  const firstXid = backend.waitDetector.nextXid();
  backend.runInternal('BEGIN');
  if (backend.waitDetector.keepsSnapshot()) {
    backend.runInternal('ROLLBACK');
    throw new EngineRefusal('waits', [session.name]);
  }
  if (redo()) session.prepared = parking.prepare(session, firstXid);
  else backend.runInternal('ROLLBACK');
  return work;
}

/** Needs an open transaction, and leaves it in the server role. */
function runUntilWait(services: SessionServices, session: SessionState, attempt: Attempt): PartialWork | null {
  const { backend, identity, limits, parking } = services;
  const { waitDetector, snapshots } = backend;
  const { memory } = waitDetector;
  const facts = parking.facts(session.database);
  const currentSequences = rereadSequences(backend, identity, attempt.sequences);
  setSequences(backend, identity, attempt.sequences);
  const level = nestingLevel(memory);
  backend.runInternal(`${identity.asSessionSql()}; SAVEPOINT ${savepoint}`);
  const tableLocks: TableLock[] = [];
  let xids: number[] = [];
  const keepWork = () => {
    xids = keepSubtransactions(memory, level);
    for (const [oid, { name: table }] of facts.byOid) {
      const modes = lockModes.filter((mode) => memory.call('CheckRelationOidLockedByMe', Number(oid), mode, 0));
      tableLocks.push(...modes.map((mode) => ({ table, mode })));
    }
  };
  const { value: wait, queries } = snapshots.replay(
    attempt.queries,
    () => waitDetector.cancelOnWait(() => sendCall(backend, attempt.call, limits), keepWork).wait,
  );
  const caughtError = xids[0] !== undefined && waitDetector.nextXid() - xids[0] > xids.length;
  backend.runInternal(`ROLLBACK TO ${savepoint}; RELEASE ${savepoint}`);
  const sequences = rereadSequences(backend, identity, attempt.sequences);
  setSequences(backend, identity, currentSequences);
  const advisory = (wait?.held ?? [])
    .filter(({ kind }) => kind === lockKinds.advisory)
    .map(({ fields: [, high, low, kind], mode }) => toAdvisoryLock(high, low, kind, mode));
  backend.runInternalBatch([
    identity.asServerSql(),
    ...advisory.map((lock) => `SELECT ${advisoryLockSql(lock)}`),
    ...tableLocks.map(({ table, mode }) => `LOCK ONLY ${facts.byName.get(table)?.target} IN ${modeSql(mode)} MODE`),
  ]);
  snapshots.locateProcArray((text) => Number(backend.runInternal(text).rows[0]?.[0]));
  if (wait?.kind !== attempt.tag.kind || wait.fields.join() !== attempt.tag.fields.join()) return null;
  const blocksOthers = xids.length > 0 || advisory.length > 0 || tableLocks.some(({ mode }) => mode >= firstStrongMode);
  return { queries, tableLocks, advisory, sequences, blocksOthers, caughtError };
}
