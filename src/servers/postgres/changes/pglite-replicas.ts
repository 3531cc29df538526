import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { Connection } from '../pglite/connection.ts';
import type { DatabaseState } from '../pglite/database-state.ts';
import { CommitLog, firstPosition } from './commit-log.ts';
import {
  makePassiveSql,
  parseReplicaTables,
  primarySql,
  type ReplicaTables,
  replaceRowsSql,
  replaySql,
  replicaTablesQuery,
  setPositionSql,
  standbySql,
} from './replica-sql.ts';

interface ReplicaState {
  readonly primary: string;
  readonly schema: string;
  readonly tables: ReplicaTables;
  position: number;
}

/** The replicas of a scenario in PGlite, with their replay positions. */
export class PgliteReplicas {
  readonly admin: Connection;
  readonly #log = new CommitLog();
  readonly #replicas = new Map<string, ReplicaState>();

  constructor(admin: Connection) {
    this.admin = admin;
  }

  /** Creates a replica; `define` runs the primary's definition in it. */
  create(replica: DatabaseState, primary: DatabaseState, define: () => void): void {
    const { name, roles, schemas } = replica;
    const { admin } = this;
    if (!this.#log.isTracked(primary.name)) {
      admin.runInternalBatch(primarySql(primary.schemas.home));
      this.#log.track(primary.name);
    }
    // Restore the UUID sequence afterwards, so that adding a replica does not change the scenario's UUIDs.
    const [uuidState = []] = admin.runInternal('SELECT last_value, is_called FROM inbox_sim.uuid').rows;
    const [lastValue, isCalled] = uuidState;
    define();
    admin.runInternal(`SELECT pg_catalog.setval('inbox_sim.uuid', ${lastValue}, '${isCalled}')`);
    admin.runInternalBatch([
      ...makePassiveSql(schemas.all, roles.session),
      ...standbySql(schemas.home, primary.schemas.home),
    ]);
    const tables = parseReplicaTables(replica.tables, admin.runInternal(replicaTablesQuery(replica.tables)).rows);
    for (const table of primary.tables) {
      const { rows } = admin.runInternal(`SELECT * FROM ${table.source}`);
      admin.runInternalBatch(replaceRowsSql(table.name, rows, tables));
    }
    this.#replicas.set(name, { primary: primary.name, schema: schemas.home, tables, position: firstPosition });
  }

  /** Logs a commit and advances `pg_current_wal_lsn()`, if the database has a replica. */
  recordCommit({ name: database, schemas }: DatabaseState, captured: readonly Row[], committedAt: Instant): void {
    if (!this.#log.isTracked(database)) return;
    this.#log.add(database, captured, committedAt);
    this.admin.runInternal(setPositionSql(schemas.home, this.#log.position(database)));
  }

  /** Replays the next `count` commits. Returns the primary's name, and the captured rows of each commit. */
  replay(name: string, count: number): { readonly primary: string; readonly commits: (readonly Row[])[] } {
    const replica = assertDefined(this.#replicas.get(name), `replica ${name}`);
    const { primary, tables } = replica;
    const commits = this.#log.after(primary, replica.position, count).map(({ committedAt, rows }) => {
      this.admin.runInternal(replaySql(rows, tables));
      replica.position++;
      this.admin.runInternal(setPositionSql(replica.schema, replica.position, committedAt));
      return rows;
    });
    return { primary, commits };
  }

  reset(): void {
    this.#replicas.clear();
    this.#log.reset();
  }
}
