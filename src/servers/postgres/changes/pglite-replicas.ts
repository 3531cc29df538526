import { present } from '../../../common/base/assert.js';
import type { Instant } from '../../../common/base/time.js';
import type { Row } from '../../../common/model/sql.js';
import type { Connection } from '../pglite/connection.js';
import type { DatabaseState } from '../pglite/database-state.js';
import { CommitLog, firstPosition } from './commit-log.js';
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

/** The replicas of a scenario in PGlite, with their replay positions. */
export class PgliteReplicas {
  readonly #log = new CommitLog();
  readonly #replicas = new Map<string, ReplicaState>();

  constructor(readonly admin: Connection) {}

  /** Creates a replica; `define` runs the primary's definition in it. */
  create({ name, roles }: DatabaseState, primary: string, define: () => void): void {
    const { admin } = this;
    if (!this.#log.isTracked(primary)) {
      admin.runInternalBatch(primarySql(primary));
      this.#log.track(primary);
    }
    // Restore the UUID sequence afterwards, so that adding a replica does not change the scenario's UUIDs.
    const [uuidState = []] = admin.runInternal('SELECT last_value, is_called FROM inbox_sim.uuid').rows;
    const [lastValue, isCalled] = uuidState;
    define();
    admin.runInternal(`SELECT pg_catalog.setval('inbox_sim.uuid', ${lastValue}, '${isCalled}')`);
    admin.runInternalBatch([...makePassiveSql(name, roles.session), ...standbySql(name, primary)]);
    const tables = parseReplicaTables(name, admin.runInternal(replicaTablesQuery(name)).rows);
    for (const table of tables.keys()) {
      const { rows } = admin.runInternal(primaryRowsQuery(table, tables, primary));
      admin.runInternalBatch(replaceRowsSql(table, rows, tables));
    }
    this.#replicas.set(name, { primary, tables, position: firstPosition });
  }

  /** Logs a commit and advances `pg_current_wal_lsn()`, if the database has a replica. */
  recordCommit(database: string, captured: readonly Row[], committedAt: Instant): void {
    if (!this.#log.isTracked(database)) return;
    this.#log.add(database, captured, committedAt);
    this.admin.runInternal(setPositionSql(database, this.#log.position(database)));
  }

  /** Replays the next `count` commits. Returns the primary's name, and the captured rows of each commit. */
  replay(name: string, count: number): { readonly primary: string; readonly commits: (readonly Row[])[] } {
    const replica = present(this.#replicas.get(name), `replica ${name}`);
    const { primary, tables } = replica;
    const commits = this.#log.after(primary, replica.position, count).map(({ committedAt, rows }) => {
      this.admin.runInternal(replaySql(rows, tables));
      replica.position++;
      this.admin.runInternal(setPositionSql(name, replica.position, committedAt));
      return rows;
    });
    return { primary, commits };
  }

  reset(): void {
    this.#replicas.clear();
    this.#log.reset();
  }
}
