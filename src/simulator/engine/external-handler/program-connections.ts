import { sessionName } from '../../../common/model/session-name.ts';
import type { Connection } from '../clients/connection.ts';
import type { DriverConnection } from './driver-sessions.ts';
import type { QueuedSession } from './host-session.ts';

/** The connections that an external handler opened since it last started. */
export class ProgramConnections {
  readonly process: string;
  /** The connection of the latest operation. */
  latest: Connection | null = null;
  /** Whether a connection has closed since the program last opened one. */
  #hasLostConnection = false;
  #sessions: QueuedSession[] = [];

  constructor(process: string) {
    this.process = process;
  }

  add(session: QueuedSession): void {
    this.#forgetLost();
    this.#hasLostConnection = false;
    this.#sessions.push(session);
  }

  /** Whether the program lost its last connection and has not opened another. */
  get isDisconnected(): boolean {
    this.#forgetLost();
    return this.#hasLostConnection && this.#sessions.length === 0;
  }

  get drivers(): DriverConnection[] {
    return this.#sessions.flatMap(({ driver }) => (driver && !driver.connection.lost ? driver : []));
  }

  /** The connections that are in a handler transaction or are waiting for a lock. */
  get busy(): Connection[] {
    return this.drivers
      .map(({ connection }) => connection)
      .filter((connection) => connection.inTransaction || connection.blocked);
  }

  /** Returns the connections with an open background transaction that may end soon. */
  backgroundTransactions(except?: DriverConnection): DriverConnection[] {
    return this.drivers.filter((driver) => {
      const { transaction, currentTransaction, connection } = driver;
      const isOpen = transaction !== 'none' && !connection.blocked;
      return driver !== except && isOpen && !currentTransaction.belongsToHandler && !currentTransaction.staysOpen;
    });
  }

  /** A session whose statement waits for a lock. */
  get blockedSession(): QueuedSession | undefined {
    return this.#sessions.find(({ driver, pending }) => pending && driver?.connection.blocked);
  }

  /** Names a session after its process, or `process.2` and so on while other connections are in use. */
  nameSession(connection: Connection): void {
    if (connection.inTransaction) return;
    const namesInUse = this.busy.map(({ name }) => name);
    connection.name = this.process;
    for (let number = 2; namesInUse.includes(connection.name); number++) {
      connection.name = sessionName(this.process, String(number));
    }
  }

  async disconnectAll(): Promise<void> {
    const open = this.drivers.map(({ connection }) => connection);
    // Close the blocked sessions first: closing the others would release locks and let the blocked statements run.
    const blockedConnections = open.filter(({ blocked }) => blocked);
    for (const connection of [...blockedConnections, ...open]) await connection.disconnect();
  }

  /**
   * Kills the busy sessions, or the most recently used one if none is busy. Other idle sessions are skipped, because
   * their number depends on the pool.
   */
  async killSessions(): Promise<void> {
    const blockedFirst = (one: Connection, other: Connection) => Number(other.blocked) - Number(one.blocked);
    const busy = this.busy.sort(blockedFirst);
    const idle = this.latest ? [this.latest] : [];
    const targets = busy.length > 0 ? busy : idle;
    for (const connection of targets) if (!connection.sessionEnded) await connection.kill();
  }

  async interruptWaits(): Promise<void> {
    for (const session of this.#sessions) await session.interruptWait();
  }

  #forgetLost(): void {
    const live = this.#sessions.filter(({ driver }) => !driver?.connection.lost);
    this.#hasLostConnection ||= live.length < this.#sessions.length;
    this.#sessions = live;
  }
}
