import type { HostReply, HostSession } from '../../../common/model/external-handler.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import { type Database, type DriverSession, UnsupportedError } from '../../../servers/postgres/database.ts';
import type { Connection } from '../clients/connection.ts';
import type { ServerCall } from '../operations/server-call.ts';

/** A connection that an external handler has opened. */
export interface DriverConnection {
  readonly connection: Connection;
  readonly session: DriverSession;
  transaction: HostSession['transaction'];
  /** The open transaction, or else the latest statement. */
  currentTransaction: DriverTransaction;
  /** Whether the connection sent an operation for the current record. */
  hasOperations: boolean;
  /** Who uses the connection; null while it has sent only housekeeping. Once set to `handler`, it never changes. */
  usedBy: 'handler' | 'other' | null;
}

/** An external handler's statement, ready to be added to the trace. */
export interface ProgramCall extends ServerCall {
  isPassive: boolean;
  /** Whether the statement was blocked by another connection of the same program. If so, the program keeps running. */
  readonly isBlockedByOwnProgram: boolean;
  /** The reply if the call fails. */
  readonly errorReply: HostReply<never>;
  readonly sent: { reply(reply: HostReply<SqlResult>): void };
}

export interface DriverTransaction {
  /** Whether the transaction belongs to the handler. Set by the first statement that relates to the current record. */
  belongsToHandler: boolean;
  /** The statements that ran before the transaction was attributed to the handler. */
  readonly untracedCalls: ProgramCall[];
  /** Whether the transaction has run only BEGIN. */
  isEmpty: boolean;
  triesToWrite: boolean;
  /** Whether any command tag reported a written row. */
  hasWritten: boolean;
  /** Set after the engine timed out waiting for the transaction to end. */
  staysOpen: boolean;
}

export function newTransaction(): DriverTransaction {
  return {
    belongsToHandler: false,
    untracedCalls: [],
    isEmpty: true,
    triesToWrite: false,
    hasWritten: false,
    staysOpen: false,
  };
}

const migrationCodes = ['schema-change', 'role', 'schema', 'extension'];

/** A program sent SQL that neither PostgreSQL engine supports, before it handled its first record. */
export class UnsupportedAtStartupError extends UnsupportedError {
  /** Whether the SQL looks like a migration. Functions are excluded, because Sequelize's `findOrCreate` creates one. */
  get isMigration(): boolean {
    // For refused SQL, `sessions` holds the session name, the refused keywords and an `UnsupportedSqlCode`.
    const [, keywords = '', code = ''] = this.sessions;
    return migrationCodes.includes(code) && !keywords.includes('FUNCTION');
  }
}

interface Connector {
  connect(database: Database, owner: string, name: string, session: DriverSession): Connection;
}

/**
 * The sessions of all external handlers in a world. Their unique server-side names depend on connection pool timing, so
 * the trace uses `Connection.name` instead.
 */
export class DriverSessions {
  readonly world: Connector;
  readonly #byServerName = new Map<string, Connection>();
  #unsupported: UnsupportedError | null = null;

  constructor(world: Connector) {
    this.world = world;
  }

  open(database: Database, owner: string): DriverConnection {
    const session = database.driverSession(`${owner}#${this.#byServerName.size + 1}`);
    const connection = this.world.connect(database, owner, owner, session);
    this.#byServerName.set(session.name, connection);
    return {
      connection,
      session,
      transaction: 'none',
      currentTransaction: newTransaction(),
      hasOperations: false,
      usedBy: null,
    };
  }

  tracedNames(serverNames: readonly string[]): string[] {
    return serverNames.map((name) => this.#byServerName.get(name)?.name ?? name);
  }

  withTracedNames(unsupported: UnsupportedError): UnsupportedError {
    if (unsupported === this.#unsupported) return unsupported;
    const { reason, sessions } = unsupported;
    return new UnsupportedError(reason, this.tracedNames(sessions));
  }

  /**
   * Remembers the first error. The program receives it as an SQL error, but the run is invalid no matter how the
   * program handles that error.
   */
  noteUnsupported({ reason, sessions }: UnsupportedError, isStartUp: boolean): void {
    const ErrorClass = isStartUp ? UnsupportedAtStartupError : UnsupportedError;
    this.#unsupported ??= new ErrorClass(reason, this.tracedNames(sessions));
  }

  throwIfUnsupported(): void {
    if (this.#unsupported) throw this.#unsupported;
  }
}
