import { assert } from '../../../common/base/assert.js';
import { EngineRefusal } from '../database.js';
import { type SessionCall, sendCall } from '../session-call.js';
import type { ClassifiedWait } from './classify-wait.js';
import { disableTriggersSql } from './parking.js';
import { readSequences, type SequenceState, setSequences } from './sequences.js';
import type { SessionServices } from './session-services.js';
import type { SessionState } from './session-state.js';
import { type InsertForm, withUsedParameters } from './waiting-form.js';

/**
 * The rows that an INSERT wrote before it had to wait. Canceling it removes them, but on a server they would block
 * other sessions. So they are written again and held in a prepared transaction during the wait.
 */
export interface HeldRows {
  /** The INSERT that writes them. */
  readonly call: SessionCall;
  /** True if the wait is in a foreign key check, which runs after the rows are written. */
  readonly includesWaitingRow: boolean;
  /** The state of the sequences before the first attempt. */
  readonly sequences: readonly SequenceState[];
}

/** The rows to hold while a statement is blocked, and the call to retry afterwards. */
export interface RetryPlan {
  readonly held: HeldRows | null;
  readonly call: SessionCall;
  /**
   * The state of the sequences at the wait, if later rows of the INSERT still need values from them. The retry
   * continues from there, so it is rejected if another session uses these sequences in the meantime.
   */
  readonly sequencesAfter: readonly SequenceState[];
}

const probeName = '"inbox_sim trial"';

/** Plans the retry of a blocked statement. The backend must be switched to `session`. */
export function planRetry(
  services: SessionServices,
  session: SessionState,
  { form, isForeignKeyCheck }: ClassifiedWait,
  call: SessionCall,
  sequences: readonly SequenceState[],
): RetryPlan {
  if (isForeignKeyCheck) return { held: { call, includesWaitingRow: true, sequences }, call, sequencesAfter: [] };
  if (form.kind !== 'insert' || form.rowCount === 1) return { held: null, call, sequencesAfter: [] };
  const sequencesAfter = rereadSequences(services, sequences);
  const { written, skipped } = probeRowsBeforeWait(services, session, form, call);
  setSequences(services.backend, services.identity, sequencesAfter);
  // The retry omits the skipped rows, so their sequence values would go to other rows.
  if (skipped.length > 0 && sequences.length > 0)
    throw new EngineRefusal('waits', [session.name], { kind: 'sequence', words: '' });
  const remaining = Array.from({ length: form.rowCount }, (_, row) => row).filter((row) => !skipped.includes(row));
  return {
    held: written.length === 0 ? null : { call: withRows(form, call, written), includesWaitingRow: false, sequences },
    // A row that ON CONFLICT has skipped stays skipped, even if the conflicting row is deleted during the wait.
    call: skipped.length === 0 ? call : withRows(form, call, remaining),
    sequencesAfter: written.length + 1 < form.rowCount ? sequencesAfter : [],
  };
}

/** Inserts the rows one by one until one waits, then rolls back. Returns the indexes of the rows before it. */
function probeRowsBeforeWait(
  { backend, limits }: SessionServices,
  session: SessionState,
  form: InsertForm,
  call: SessionCall,
): { readonly written: readonly number[]; readonly skipped: readonly number[] } {
  const [written, skipped]: [number[], number[]] = [[], []];
  backend.runInternal(session.transaction ? `SAVEPOINT ${probeName}` : 'BEGIN');
  for (let row = 0; row < form.rowCount; row++) {
    const { reply, wait } = backend.waitDetector.cancelOnWait(() =>
      sendCall(backend, withRows(form, call, [row]), limits),
    );
    if (reply.failure || wait) break;
    (reply.results.at(-1)?.tag === 'INSERT 0 0' ? skipped : written).push(row);
  }
  backend.runInternal(session.transaction ? `ROLLBACK TO ${probeName}; RELEASE ${probeName}` : 'ROLLBACK');
  return { written, skipped };
}

function withRows(form: InsertForm, call: SessionCall, rows: readonly number[]): SessionCall {
  return withUsedParameters(form.withRows(rows), call);
}

function rereadSequences(
  { backend, identity }: SessionServices,
  sequences: readonly SequenceState[],
): readonly SequenceState[] {
  if (sequences.length === 0) return [];
  const names = sequences.map(({ name }) => name);
  const userSequences = names.filter((name) => name !== 'inbox_sim.uuid');
  return readSequences(backend, identity, userSequences).filter(({ name }) => names.includes(name));
}

/** Writes the rows in the open transaction. Leaves the backend in the server role. */
export function holdRows(
  services: SessionServices,
  { name }: SessionState,
  { call, includesWaitingRow, sequences }: HeldRows,
): void {
  const { backend, identity, limits } = services;
  const current = rereadSequences(services, sequences);
  // With triggers on, the foreign key check would wait again.
  backend.runInternal(includesWaitingRow ? `${identity.asServerSql()}; ${disableTriggersSql}` : identity.asServerSql());
  setSequences(backend, identity, sequences);
  backend.runInternal(identity.asSessionSql());
  const { reply, wait } = backend.waitDetector.cancelOnWait(() => sendCall(backend, call, limits));
  assert(!reply.failure && !wait, `cannot rewrite the rows of the blocked INSERT of ${name}`);
  backend.runInternal(identity.asServerSql());
  setSequences(backend, identity, current);
}
