import type { HostReply, HostSession } from '../../../common/model/own-program.js';
import type { SqlResult } from '../../../common/model/sql.js';
import { type Database, type DriverSession, EngineRefusal } from '../../../servers/postgres/database.js';
import type { Connection } from '../clients/connection.js';
import type { ServerCall } from '../operations/server-call.js';

/** A connection that an own program has opened. */
export interface DriverConnection {
  readonly connection: Connection;
  readonly session: DriverSession;
  transaction: HostSession['transaction'];
  /** The open transaction, or else the latest statement. */
  current: DriverTransaction;
  /** Whether it has sent an operation for the current record. */
  hasOperations: boolean;
  /** Null while it has sent only housekeeping. `handler` stays once it is set. */
  usedBy: 'handler' | 'other' | null;
}

/** A statement of an own program, ready to enter the trace. */
export interface ProgramCall extends ServerCall {
  isPassive: boolean;
  /** Whether it has had to wait for another connection of its program, which therefore keeps running. */
  readonly waitsForSender: boolean;
  /** The reply if the call fails. */
  readonly errorReply: HostReply<never>;
  readonly sent: { reply(reply: HostReply<SqlResult>): void };
}

export interface DriverTransaction {
  /** True from the first statement that concerns the record. */
  isHandlers: boolean;
  /** The statements that it has run before that. */
  readonly held: ProgramCall[];
  /** Whether it has run nothing but its BEGIN. */
  isEmpty: boolean;
  triesToWrite: boolean;
  /** Whether a command tag has shown a written row. */
  hasWritten: boolean;
  /** Set once the engine has waited in vain for its end. */
  staysOpen: boolean;
}

export function newTransaction(): DriverTransaction {
  return { isHandlers: false, held: [], isEmpty: true, triesToWrite: false, hasWritten: false, staysOpen: false };
}

/** SQL that neither engine runs, sent by a program before it handled its first record. */
export class StartUpRefusal extends EngineRefusal {
  /** Sequelize's `findOrCreate` creates a function, and is no migration. */
  get isMigration(): boolean {
    const [, words = '', code = ''] = this.sessions;
    return ['schema-change', 'role', 'schema', 'extension'].includes(code) && !words.includes('FUNCTION');
  }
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
    return { connection, session, transaction: 'none', current: newTransaction(), hasOperations: false, usedBy: null };
  }

  tracedNames(serverNames: readonly string[]): string[] {
    return serverNames.map((name) => this.#byServerName.get(name)?.name ?? name);
  }

  withTracedNames(refusal: EngineRefusal): EngineRefusal {
    if (refusal === this.#refusal) return refusal;
    const { reason, sessions, obstacle } = refusal;
    return new EngineRefusal(reason, this.tracedNames(sessions), obstacle);
  }

  /** A program gets a refusal as an SQL error. However it handles that error, the run proves nothing. */
  noteRefusal({ reason, sessions, obstacle }: EngineRefusal, isStartUp: boolean): void {
    this.#refusal ??= new (isStartUp ? StartUpRefusal : EngineRefusal)(reason, this.tracedNames(sessions), obstacle);
  }

  throwRefusal(): void {
    if (this.#refusal) throw this.#refusal;
  }
}
