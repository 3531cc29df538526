import type { RecordTransaction, StoredRecord } from './partition-state.ts';
import { type OffsetPending, replaces, type TransactionChanged } from './transaction-event.ts';

/** Transaction states as the coordinator sees them. */
export class TransactionStates {
  /** The latest state of each `transactional.id`. */
  readonly latest = new Map<string, TransactionChanged>();
  /** The offsets that wait for their transactions to end. */
  pendingOffsets: readonly OffsetPending[] = [];
  readonly #orphaned = new Set<string>();

  apply(event: TransactionChanged | OffsetPending): void {
    if (event.kind === 'offset-pending') {
      this.pendingOffsets = [...this.pendingOffsets.filter((offset) => !replaces(event, offset)), event];
      return;
    }
    const { transactionalId, state } = event;
    this.latest.set(transactionalId, event);
    if (state === 'ready') this.#orphaned.delete(transactionalId);
    if (state !== 'open')
      this.pendingOffsets = this.pendingOffsets.filter((offset) => offset.transactionalId !== transactionalId);
  }

  /** Records that the participant crashed or stopped. */
  endProducer(name: string): void {
    for (const { transactionalId, process } of this.latest.values())
      if (process === name) this.#orphaned.add(transactionalId);
  }

  /** Whether the id has an open transaction whose producer is gone. A restarted participant has a new producer. */
  isAbandoned(transactionalId: string): boolean {
    return this.latest.get(transactionalId)?.state === 'open' && this.#orphaned.has(transactionalId);
  }

  /**
   * Returns the outcome of the record's transaction. The coordinator's decision applies even if the marker cannot be
   * written to the partition yet (rule X2).
   */
  outcomeOf({ transaction }: StoredRecord): RecordTransaction['state'] {
    if (transaction?.state !== 'open') return transaction?.state ?? 'committed';
    const state = this.latest.get(transaction.id)?.state;
    return state === 'committed' || state === 'aborted' ? state : 'open';
  }
}
