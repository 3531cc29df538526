import { assertDefined } from '../../../common/base/assert.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import { CommitLog, firstPosition } from '../changes/commit-log.ts';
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
} from '../changes/replica-sql.ts';
import { toRowChanges } from '../changes/row-changes.ts';
import type { TypedTable } from '../table.ts';
import { defineDatabase, readInitialRows } from './define.ts';
import type { RunContext } from './run-context.ts';
import type { ServerDatabase } from './server-session.ts';

interface ReplicaState {
  readonly primary: ServerDatabase;
  readonly schema: string;
  readonly tables: ReplicaTables;
  position: number;
}

/** The replicas of a scenario on a server, with their replay positions. The admin connection replays the commits. */
export class ServerReplicas {
  readonly run: RunContext;
  readonly #log = new CommitLog();
  readonly #replicas = new Map<string, ReplicaState>();

  constructor(run: RunContext) {
    this.run = run;
  }

  /** Creates `replica` as a copy of `primary` and returns its initial rows. */
  async create(replica: ServerDatabase, primary: ServerDatabase): Promise<TypedTable[]> {
    const { run } = this;
    const { name, schemas, roles } = replica;
    const schema = schemas.home;
    if (!this.#log.isTracked(primary.name)) {
      await this.#queryAll(primarySql(primary.schemas.home));
      this.#log.track(primary.name);
    }
    // Restore the UUID sequence afterwards, so that adding a replica does not change the scenario's UUIDs.
    const uuid = `${run.names.shared}.uuid`;
    const uuidState = await this.#query(`SELECT last_value, is_called FROM ${uuid}`);
    const [lastValue, isCalled] = uuidState.rows[0] ?? [];
    await defineDatabase(run, replica);
    await this.#queryAll([
      `SELECT pg_catalog.setval('${uuid}', ${lastValue}, '${isCalled}')`,
      ...makePassiveSql(schemas.all, roles?.session ?? null),
      ...standbySql(schema, primary.schemas.home),
    ]);
    const tables = parseReplicaTables(replica.tables, (await this.#query(replicaTablesQuery(replica.tables))).rows);
    for (const table of primary.tables) {
      const { rows } = await this.#query(`SELECT * FROM ${table.source}`);
      await this.#queryAll(replaceRowsSql(table.name, rows, tables));
    }
    this.#replicas.set(name, { primary, schema, tables, position: firstPosition });
    return readInitialRows(run, replica);
  }

  /** Logs a commit and advances `pg_current_wal_lsn()`, if the database has a replica. */
  async recordCommit({ name, schemas }: ServerDatabase, captured: readonly Row[]): Promise<void> {
    if (!this.#log.isTracked(name) || captured.length === 0) return;
    this.#log.add(name, captured, this.run.now());
    await this.#query(setPositionSql(schemas.home, this.#log.position(name)));
  }

  async replay(name: string, count: number): Promise<RowChange[][]> {
    const replica = assertDefined(this.#replicas.get(name), `replica ${name}`);
    const { primary, schema, tables } = replica;
    const changes: RowChange[][] = [];
    for (const { committedAt, rows } of this.#log.after(primary.name, replica.position, count)) {
      await this.#query(replaySql(rows, tables));
      replica.position++;
      await this.#query(setPositionSql(schema, replica.position, committedAt));
      changes.push(this.#toRowChanges(primary, rows));
    }
    return changes;
  }

  #toRowChanges({ name, columnTypes }: ServerDatabase, captured: readonly Row[]): RowChange[] {
    return toRowChanges(captured, name, columnTypes, (row, types) => this.run.normalizer.row(row, types));
  }

  async #queryAll(statements: readonly string[]): Promise<void> {
    for (const statement of statements) await this.#query(statement);
  }

  #query(statement: string) {
    return this.run.aborter.guard(this.run.admin.runInternal(statement));
  }
}
