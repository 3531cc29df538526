import { present } from '../../../common/base/assert.js';
import type { Row, RowChange } from '../../../common/model/sql.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { DatabaseState } from '../pglite/database-state.js';
import type { CaptureReader } from './capture-reader.js';
import { type CommitLog, firstPosition } from './commit-log.js';
import {
  makePassiveSql,
  parseReplicaTables,
  primaryRowsQuery,
  primarySql,
  type ReplicaTables,
  replaceRowsSql,
  replaySql,
  replicaTablesQuery,
  setPositionSql,
  standbySql,
} from './replica-sql.js';

interface ReplicaState {
  readonly primary: string;
  readonly tables: ReplicaTables;
  position: number;
}

interface ReplicaContext {
  readonly backend: Backend;
  readonly identity: BackendIdentity;
  readonly captureReader: CaptureReader;
  stateOf(database: string): DatabaseState;
}

/** The replicas of a scenario in PGlite, with their replay positions. */
export class PgliteReplicas {
  readonly #replicas = new Map<string, ReplicaState>();
  /** The position that each primary's sessions currently see. */
  readonly #published = new Map<string, number>();

  constructor(
    readonly context: ReplicaContext,
    readonly log: CommitLog,
  ) {}

  /**
   * Creates the replica `name`; `define` runs the primary's definition in it. The backend must have the server role.
   */
  create(name: string, primary: string, define: () => void): void {
    const { backend, stateOf } = this.context;
    if (!this.log.isTracked(primary)) {
      backend.runInternal(primarySql(primary).join('; '));
      this.log.track(primary);
      this.#published.set(primary, firstPosition);
    }
    // Restore the UUID sequence afterwards, so that adding a replica does not change the scenario's UUIDs.
    const [[lastValue, called] = []] = backend.runInternal('SELECT last_value, is_called FROM inbox_sim.uuid').rows;
    define();
    backend.runInternal(`SELECT pg_catalog.setval('inbox_sim.uuid', ${lastValue}, '${called}')`);
    backend.runInternal(
      [...makePassiveSql(name, stateOf(name).roles.session), ...standbySql(name, primary)].join('; '),
    );
    const tables = parseReplicaTables(name, backend.runInternal(replicaTablesQuery(name)).rows);
    for (const table of tables.keys()) {
      const { rows } = backend.runInternal(primaryRowsQuery(table, tables, primary));
      backend.runInternal(replaceRowsSql(table, rows, tables).join('; '));
    }
    this.#replicas.set(name, { primary, tables, position: firstPosition });
  }

  /** Replays the next `count` commits. The backend must have the server role. */
  replay(name: string, count: number): RowChange[][] {
    const { backend, captureReader, stateOf } = this.context;
    const replica = present(this.#replicas.get(name), `replica ${name}`);
    const { primary, tables } = replica;
    return this.log.after(primary, replica.position, count).map(({ at, rows }) => {
      backend.runInternal(replaySql(rows, tables));
      backend.runInternal(setPositionSql(name, ++replica.position, at));
      return captureReader.changes(rows as Row[], primary, stateOf(primary));
    });
  }

  /** Updates `pg_current_wal_lsn()` on each primary. Inside a transaction, the update is left to a later call. */
  publishPositions(inTransaction: boolean): void {
    if (inTransaction) return;
    const { backend, identity } = this.context;
    for (const [primary, published] of this.#published) {
      const position = this.log.position(primary);
      if (position === published) continue;
      this.#published.set(primary, position);
      // The session may have set `default_transaction_read_only`, which also applies to this internal transaction.
      backend.runInternal(
        `SET LOCAL transaction_read_only = off; ${identity.wrapAsServerSql(setPositionSql(primary, position))}`,
      );
    }
  }

  reset(): void {
    this.#replicas.clear();
    this.#published.clear();
    this.log.reset();
  }
}
