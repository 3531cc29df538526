import type { HostSession } from '../../model/own-program.js';
import { type Database, type DriverSession, EngineRefusal } from '../../postgres/ports.js';
import type { Connection } from '../clients/connection.js';

/** A connection that an own program has opened. */
export interface DriverConnection {
  readonly connection: Connection;
  readonly session: DriverSession;
  transaction: HostSession['transaction'];
  /** Whether it has sent an operation for the current record, or in its current implicit transaction. */
  hasOperations: boolean;
}

interface Connector {
  connect(database: Database, owner: string, name: string, session: DriverSession): Connection;
}

/**
 * The sessions of all own programs in a world. Each has a unique name at the server, which depends on the timing of
 * pools. The trace shows `Connection.name` instead.
 */
export class DriverSessions {
  readonly #byServerName = new Map<string, Connection>();
  #refusal: EngineRefusal | null = null;

  constructor(readonly world: Connector) {}

  open(database: Database, owner: string): DriverConnection {
    const session = database.driverSession(`${owner}#${this.#byServerName.size + 1}`);
    const connection = this.world.connect(database, owner, owner, session);
    this.#byServerName.set(session.name, connection);
    return { connection, session, transaction: 'none', hasOperations: false };
  }

  tracedNames(serverNames: readonly string[]): string[] {
    return serverNames.map((name) => this.#byServerName.get(name)?.name ?? name);
  }

  withTracedNames({ reason, sessions, obstacle }: EngineRefusal): EngineRefusal {
    return new EngineRefusal(reason, this.tracedNames(sessions), obstacle);
  }

  /** A program gets a refusal as an SQL error. However it handles that error, the run proves nothing. */
  noteRefusal(refusal: EngineRefusal): void {
    this.#refusal ??= this.withTracedNames(refusal);
  }

  throwRefusal(): void {
    if (this.#refusal) throw this.#refusal;
  }
}
