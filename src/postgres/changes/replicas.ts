import { present } from '../../base/assert.js';
import type { Row, RowChange } from '../../model/sql.js';
import type { DatabaseState } from '../catalogue.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { Captured } from './captured.js';
import { type CommitLog, firstPosition } from './commit-log.js';
import {
  fill,
  primarySql,
  type RepeatedTables,
  repeat,
  repeatedTables,
  repeatedTablesQuery,
  repeatOnly,
  rowsQuery,
  setPosition,
  standbySql,
} from './replica-sql.js';

interface Repeating {
  readonly primary: string;
  readonly tables: RepeatedTables;
  position: number;
}

interface Shared {
  readonly backend: Backend;
  readonly identity: BackendIdentity;
  readonly captured: Captured;
  stateOf(database: string): DatabaseState;
}

/** The replicas of a scenario in PGlite, with their replay positions. */
export class Replicas {
  readonly #replicas = new Map<string, Repeating>();
  /** The position that each primary's sessions currently see. */
  readonly #told = new Map<string, number>();

  constructor(
    readonly shared: Shared,
    readonly log: CommitLog,
  ) {}

  /**
   * Creates the replica `name`; `define` runs the primary's definition in it. The backend must have the server role.
   */
  create(name: string, primary: string, define: () => void): void {
    const { backend, stateOf } = this.shared;
    if (!this.log.keeps(primary)) {
      backend.runInternal(primarySql(primary).join('; '));
      this.log.keep(primary);
      this.#told.set(primary, firstPosition);
    }
    // Restore the UUID sequence afterwards, so that adding a replica does not change the scenario's UUIDs.
    const [[lastValue, called] = []] = backend.runInternal('SELECT last_value, is_called FROM inbox_sim.uuid').rows;
    define();
    backend.runInternal(`SELECT pg_catalog.setval('inbox_sim.uuid', ${lastValue}, '${called}')`);
    backend.runInternal([...repeatOnly(name, stateOf(name).roles.session), ...standbySql(name, primary)].join('; '));
    const tables = repeatedTables(name, backend.runInternal(repeatedTablesQuery(name)).rows);
    for (const table of tables.keys()) {
      const { rows } = backend.runInternal(rowsQuery(table, tables, primary));
      backend.runInternal(fill(table, rows, tables).join('; '));
    }
    this.#replicas.set(name, { primary, tables, position: firstPosition });
  }

  /** Replays the next `count` commits. The backend must have the server role. */
  replay(name: string, count: number): RowChange[][] {
    const { backend, captured, stateOf } = this.shared;
    const replica = present(this.#replicas.get(name), `replica ${name}`);
    const { primary, tables } = replica;
    return this.log.after(primary, replica.position, count).map(({ at, rows }) => {
      backend.runInternal(repeat(rows, tables));
      backend.runInternal(setPosition(name, ++replica.position, at));
      return captured.changes(rows as Row[], primary, stateOf(primary));
    });
  }

  /** Updates `pg_current_wal_lsn()` on each primary. Inside a transaction, the update is left to a later call. */
  tell(isOpen: boolean): void {
    if (isOpen) return;
    const { backend, identity } = this.shared;
    for (const [primary, told] of this.#told) {
      const position = this.log.position(primary);
      if (position === told) continue;
      this.#told.set(primary, position);
      // The session may have made its transactions read-only by default, which applies to this one too.
      backend.runInternal(`SET LOCAL transaction_read_only = off; ${identity.aside(setPosition(primary, position))}`);
    }
  }

  reset(): void {
    this.#replicas.clear();
    this.#told.clear();
    this.log.reset();
  }
}
