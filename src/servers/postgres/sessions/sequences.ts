import { present } from '../../../common/base/assert.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import { literal } from '../sql/quote.js';

/** A rollback does not undo `nextval`. To give a retry the same values, sequences are saved and set back. */
export interface SequenceState {
  /** Schema-qualified, ready for use in SQL. */
  readonly name: string;
  readonly lastValue: bigint;
  readonly called: boolean;
}

/** Reads the state of the sequences, including `inbox_sim.uuid`, which generates UUIDs. */
export function readSequences(backend: Backend, identity: BackendIdentity, names: readonly string[]): SequenceState[] {
  const selects = [...names, 'inbox_sim.uuid'].map(
    (name) => `SELECT ${literal(name)}, last_value, is_called FROM ${name}`,
  );
  const { rows } = present(
    backend.script(identity.wrapAsServerSql(selects.join(' UNION ALL '))).results[1],
    'sequences',
  );
  return rows.map(([name, lastValue, called]) => ({
    name: present(name, 'sequence'),
    lastValue: BigInt(present(lastValue, 'last value')),
    called: called === 't',
  }));
}

/** Reads the current state of the given sequences only. */
export function rereadSequences(
  backend: Backend,
  identity: BackendIdentity,
  states: readonly SequenceState[],
): SequenceState[] {
  if (states.length === 0) return [];
  const names = states.map(({ name }) => name);
  const userSequences = names.filter((name) => name !== 'inbox_sim.uuid');
  return readSequences(backend, identity, userSequences).filter(({ name }) => names.includes(name));
}

/** The entries of `before` that differ in `after`. */
export function changedSequences(before: readonly SequenceState[], after: readonly SequenceState[]): SequenceState[] {
  return before.filter(({ name, lastValue, called }) => {
    const now = after.find((state) => state.name === name);
    return now?.lastValue !== lastValue || now.called !== called;
  });
}

export function setSequences(backend: Backend, identity: BackendIdentity, states: readonly SequenceState[]): void {
  if (states.length === 0) return;
  const calls = states.map(
    ({ name, lastValue, called }) => `pg_catalog.setval(${literal(name)}, ${lastValue}, ${called})`,
  );
  const { failure } = backend.script(identity.wrapAsServerSql(`SELECT ${calls.join(', ')}`));
  present(failure ? undefined : states, 'sequences set');
}

/** For each sequence in `states`, the higher of its states in the two lists. */
export function maxSequences(states: readonly SequenceState[], others: readonly SequenceState[]): SequenceState[] {
  return states.map((state) => {
    const other = others.find(({ name }) => name === state.name);
    if (!other) return state;
    const isFurther = other.lastValue > state.lastValue || (other.lastValue === state.lastValue && other.called);
    return isFurther ? other : state;
  });
}
