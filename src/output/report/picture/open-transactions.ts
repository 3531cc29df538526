import type { OperationDone } from '../../../simulator/trace/event.js';
import type { TransactionChange } from '../../../simulator/trace/session-history.js';
import type { OperationFacts } from '../narration/sides.js';

/** Tells how each operation leaves its session's transaction. */
export class OpenTransactions {
  /** The latest change of each session. An ended transaction stays until the session's next operation. */
  readonly #latest = new Map<string, TransactionChange>();
  /** For operations that are executed and whose reply is still on its way. */
  readonly #executed = new Map<number, OperationFacts['transaction']>();

  add(change: TransactionChange): void {
    const connection = change.session.replace(/ \(\d+\)$/, '');
    const latest = this.#latest.get(connection);
    // The end of an old, lost session says nothing about the new one.
    if (change.rows || latest?.session === change.session) this.#latest.set(connection, change);
  }

  /** `isLost` says whether the session has ended with this very operation. */
  after({ id, name, client, server }: OperationDone, session: string, isLost: boolean): OperationFacts['transaction'] {
    const latest = this.#latest.get(session);
    if (!latest?.rows) this.#latest.delete(session);
    if (isLost && !(name === 'commit' && server === 'done')) return 'lost';
    const state = this.#executed.get(id) ?? (latest?.rows ? 'open' : latest ? 'ended' : 'none');
    if (client === 'waiting' && server === 'done') this.#executed.set(id, state);
    return state;
  }
}
