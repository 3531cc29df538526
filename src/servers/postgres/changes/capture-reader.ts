import { present } from '../../../common/base/assert.js';
import type { Row, RowChange } from '../../../common/model/sql.js';
import type { TransactionStatus } from '../backend-reply.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { DatabaseState } from '../pglite/database-state.js';
import type { ServerIds } from '../server-ids.js';
import { captureColumns, toRowChanges } from './row-changes.js';

/** Reads PGlite's capture table and reports each committed change exactly once. */
export class CaptureReader {
  /** The `seq` of each change that has been reported but is still in the table. */
  readonly #reported = new Set<string>();

  constructor(
    readonly backend: Backend,
    readonly identity: BackendIdentity,
    readonly ids: ServerIds,
    /** Called with the captured rows of each commit. */
    readonly onCommit: (database: string, captured: readonly Row[]) => void,
  ) {}

  /** Returns the changes that a session has just committed. After COMMIT AND CHAIN, `status` is not idle. */
  take(session: string, database: string, state: DatabaseState, status: TransactionStatus): RowChange[] {
    // Do not delete inside an open transaction: it may be read-only, and the error would abort it.
    const take = status === 'I' ? 'DELETE FROM inbox_sim.capture RETURNING' : 'SELECT';
    const from = status === 'I' ? '' : ' FROM inbox_sim.capture';
    const statement = this.identity.wrapAsServerSql(`${take} ${captureColumns}${from}`);
    let reply = this.backend.script(statement);
    if (reply.failure?.code === '25006') {
      // The session set `default_transaction_read_only`, which also applies to this internal transaction.
      reply = this.backend.script(`SET LOCAL transaction_read_only = off; ${statement}`);
    }
    // The last three results are the protected settings, the captured rows and the switch back to the session's role.
    this.identity.checkSettings(session, reply.results.at(-3), status);
    const { rows } = present(reply.results.at(-2), 'captured rows');
    const fresh = this.unreported(rows);
    if (status === 'I') for (const [seq] of rows) this.#reported.delete(present(seq, 'number'));
    else for (const [seq] of fresh) this.#reported.add(present(seq, 'number'));
    this.onCommit(database, fresh);
    return this.changes(fresh, database, state);
  }

  /** The captured rows of the backend's current transaction; null if it is aborted and cannot be queried. */
  uncommitted(): Row[] | null {
    const reply = this.backend.script(
      this.identity.wrapAsServerSql(`SELECT ${captureColumns} FROM inbox_sim.capture ORDER BY seq`),
    );
    return reply.failure ? null : this.unreported(present(reply.results[1], 'captured rows').rows);
  }

  unreported(captured: readonly Row[]): Row[] {
    return captured.filter(([seq]) => !this.#reported.has(present(seq, 'number')));
  }

  /** Converts captured rows to changes, in write order and with ids renumbered. */
  changes(captured: readonly Row[], database: string, { columnTypes }: DatabaseState): RowChange[] {
    return toRowChanges(captured, database, columnTypes, (row, types) => this.ids.renumberRow(row, types));
  }

  /** Call this when the capture table has been emptied. */
  reset(): void {
    this.#reported.clear();
  }
}
