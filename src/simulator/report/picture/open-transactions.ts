import type { OperationDone } from '../../trace/event.ts';
import type { TransactionChange } from '../../trace/session-history.ts';
import type { OperationFacts } from '../narration/sides.ts';

/** As in `billing (2)`. */
const sessionNumberSuffix = / \(\d+\)$/;

/** Tracks the state of each session's transaction after each operation. */
export class OpenTransactions {
  /** The latest change of each session. An ended transaction stays until the session's next operation. */
  readonly #latest = new Map<string, TransactionChange>();
  /** The transaction state for executed operations whose reply is still in flight. */
  readonly #executed = new Map<number, OperationFacts['transaction']>();

  add(change: TransactionChange): void {
    const connection = change.session.replace(sessionNumberSuffix, '');
    const latest = this.#latest.get(connection);
    // The end of an old, disconnected session does not affect the new session.
    if (change.rows || latest?.session === change.session) this.#latest.set(connection, change);
  }

  /** Returns the transaction state after an operation. `isLost` is true if the session ended during this operation. */
  after({ id, name, client, server }: OperationDone, session: string, isLost: boolean): OperationFacts['transaction'] {
    const latest = this.#latest.get(session);
    if (!latest?.rows) this.#latest.delete(session);
    const isCommitted = name === 'commit' && server === 'done';
    if (isLost && !isCommitted) return 'lost';
    const state = this.#executed.get(id) ?? stateAfter(latest);
    if (client === 'waiting' && server === 'done') this.#executed.set(id, state);
    return state;
  }
}

function stateAfter(change: TransactionChange | undefined): OperationFacts['transaction'] {
  if (!change) return 'none';
  return change.rows ? 'open' : 'ended';
}
