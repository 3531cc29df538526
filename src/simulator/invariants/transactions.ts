// Helpers that invariants use to check Kafka transaction state. A transaction counts as committed or aborted as soon as
// the coordinator decides, even if its marker cannot be written yet.

import type { PartitionOffset } from '../../common/model/record.ts';
import type { WorldState } from '../trace/world-state.ts';

/** Whether the record's transaction is aborted, or can only be aborted because its producer has crashed. */
export function isAbortedOrAbandoned(world: WorldState, record: PartitionOffset): boolean {
  const stored = world.stored(record);
  if (!stored?.transaction) return false;
  const outcome = world.coordinator.outcomeOf(stored);
  return outcome === 'aborted' || (outcome === 'open' && world.coordinator.isAbandoned(stored.transaction.id));
}

/** Whether the record is outside a transaction, or in one that has committed. */
export function isCommittedRecord(world: WorldState, record: PartitionOffset): boolean {
  const stored = world.stored(record);
  return stored === undefined || world.coordinator.outcomeOf(stored) === 'committed';
}

/** The participants that have a transaction open at the coordinator. */
export function openTransactions(world: WorldState): { readonly actor: string; readonly isAbandoned: boolean }[] {
  return [...world.transactions.values()].flatMap(({ transactionalId, process, state }) =>
    state === 'open'
      ? { actor: process ?? transactionalId, isAbandoned: world.coordinator.isAbandoned(transactionalId) }
      : [],
  );
}
