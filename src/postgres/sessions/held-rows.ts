import { assert } from '../../base/assert.js';
import { EngineRefusal } from '../ports.js';
import { perform, type SessionCall } from '../session-call.js';
import type { Awaited } from './awaited.js';
import { withoutTriggers } from './parking.js';
import { readSequences, type SequenceState, setSequences } from './sequences.js';
import type { SessionState } from './session-state.js';
import type { Shared } from './shared.js';
import { type InsertForm, withUsedParameters } from './waiting-form.js';

/** The rows that an INSERT has written before it waits. Other sessions meet them, so they are held meanwhile. */
export interface HeldRows {
  /** Writes them once more. */
  readonly call: SessionCall;
  /** Whether the row that waits is among them: it waits for the row that it refers to. */
  readonly isWhole: boolean;
  /** Where the sequences stood before. */
  readonly sequences: readonly SequenceState[];
}

/** What is left to do for a statement that waits. */
export interface Rest {
  readonly held: HeldRows | null;
  readonly call: SessionCall;
  /**
   * Where the sequences stand from which rows behind the one that waits will draw. They draw on from there, so that nobody else
   * may have drawn when the statement is sent again.
   */
  readonly drawn: readonly SequenceState[];
}

const trial = '"inbox_sim trial"';

/** What the waiting `call` has written, and what is left to be sent when it goes on. The backend is the session's own. */
export function heldRows(
  shared: Shared,
  session: SessionState,
  { form, holdsRow }: Awaited,
  call: SessionCall,
  sequences: readonly SequenceState[],
): Rest {
  if (holdsRow) return { held: { call, isWhole: true, sequences }, call, drawn: [] };
  if (form.kind !== 'insert' || form.rows === 1) return { held: null, call, drawn: [] };
  const drawn = standingOf(shared, sequences);
  const { written, skipped } = rowsBefore(shared, session, form, call);
  setSequences(shared.backend, shared.identity, drawn);
  // What a row that is left out has drawn from a sequence would be drawn by another one.
  if (skipped.length > 0 && sequences.length > 0)
    throw new EngineRefusal('waits', [session.name], { kind: 'sequence', words: '' });
  const left = Array.from({ length: form.rows }, (_, row) => row).filter((row) => !skipped.includes(row));
  return {
    held: written.length === 0 ? null : { call: only(form, call, written), isWhole: false, sequences },
    // A row that met another one is done with, whatever becomes of that one meanwhile.
    call: skipped.length === 0 ? call : only(form, call, left),
    drawn: written.length + 1 < form.rows ? drawn : [],
  };
}

/** The numbers of the rows that come before the one that waits: those that were written, and those that ON CONFLICT left out. */
function rowsBefore(
  { backend, bounds }: Shared,
  session: SessionState,
  form: InsertForm,
  call: SessionCall,
): { readonly written: readonly number[]; readonly skipped: readonly number[] } {
  const [written, skipped]: [number[], number[]] = [[], []];
  backend.runInternal(session.transaction ? `SAVEPOINT ${trial}` : 'BEGIN');
  for (let row = 0; row < form.rows; row++) {
    const { reply, wait } = backend.waits.during(() => perform(backend, only(form, call, [row]), bounds));
    if (reply.failure || wait) break;
    (reply.results.at(-1)?.tag === 'INSERT 0 0' ? skipped : written).push(row);
  }
  backend.runInternal(session.transaction ? `ROLLBACK TO ${trial}; RELEASE ${trial}` : 'ROLLBACK');
  return { written, skipped };
}

function only(form: InsertForm, call: SessionCall, rows: readonly number[]): SessionCall {
  const { text, values } = withUsedParameters(form.only(rows), call.parameters);
  return { ...call, text, parameters: values };
}

/** Where those of `sequences` stand now. */
function standingOf({ backend, identity }: Shared, sequences: readonly SequenceState[]): readonly SequenceState[] {
  if (sequences.length === 0) return [];
  const names = sequences.map(({ name }) => name);
  const own = names.filter((name) => name !== 'inbox_sim.uuid');
  return readSequences(backend, identity, own).filter(({ name }) => names.includes(name));
}

/** Writes them in the transaction that is open, which is the server's own afterwards. */
export function holdRows(shared: Shared, { name }: SessionState, { call, isWhole, sequences }: HeldRows): void {
  const { backend, identity, bounds } = shared;
  const drawn = standingOf(shared, sequences);
  // The foreign key of the row that waits would wait again.
  backend.runInternal(isWhole ? `${identity.asServerSql()}; ${withoutTriggers}` : identity.asServerSql());
  setSequences(backend, identity, sequences);
  backend.runInternal(identity.asSessionSql());
  const { reply, wait } = backend.waits.during(() => perform(backend, call, bounds));
  assert(!reply.failure && !wait, `what ${name} has taken cannot be held`);
  backend.runInternal(identity.asServerSql());
  setSequences(backend, identity, drawn);
}
