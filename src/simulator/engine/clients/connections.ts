import { assertDefined } from '../../../common/base/assert.ts';
import type { SqlOperation } from '../../../common/model/names.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import type { Database } from '../../../servers/postgres/database.ts';
import type { SqlWorld } from '../operations/sql-call.ts';
import type { Connection } from './connection.ts';

/**
 * A participant's database connections, by session name. They last until it crashes or stops. The default session is
 * named ''.
 */
export class Connections {
  readonly world: SqlWorld;
  readonly owner: string;
  readonly databases: ReadonlyMap<string, Database>;
  readonly #bySession = new Map<string, Connection>();

  constructor(world: SqlWorld, owner: string, databases: ReadonlyMap<string, Database>) {
    this.world = world;
    this.owner = owner;
    this.databases = databases;
  }

  /** The session's latest connection, even if it is lost; null before the first statement. */
  latest(session = ''): Connection | null {
    return this.#bySession.get(session) ?? null;
  }

  /**
   * The connection to send `operation` on. Connects on first use and reconnects after a loss. After a loss inside a
   * transaction only BEGIN reconnects: the remaining statements must fail instead of running in autocommit mode.
   */
  acquire(operation: SqlOperation, session = ''): Connection {
    const latest = this.latest(session);
    if (latest && !latest.lost) return latest;
    if (latest?.lostInTransaction && operation !== 'begin') return latest;
    const name = sessionName(this.owner, session);
    const connection = this.world.connect(
      assertDefined(this.databases.get(session), `database of ${name}`),
      this.owner,
      name,
    );
    this.#bySession.set(session, connection);
    return connection;
  }

  async disconnectAll(): Promise<void> {
    for (const connection of this.#bySession.values()) await connection.disconnect();
  }
}
