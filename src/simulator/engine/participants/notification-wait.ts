import { Bug } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Connection } from '../clients/connection.ts';
import type { Connections } from '../clients/connections.ts';
import { replicationDriver } from '../operations/client-library.ts';
import type { OperationWorld } from '../operations/pending-operation.ts';
import { type ServerCall, type ServerResult, successResult } from '../operations/server-call.ts';

/**
 * A poller's `wait for notification`. The operation only starts the sleep. The process then sends nothing until a
 * notification arrives, its connection breaks, or the timeout passes.
 */
export class NotificationWait {
  readonly world: OperationWorld;
  readonly connections: Connections;
  /** Infinite for a wait without a timeout; null if a notification has ended the last wait. */
  #wakesAt: Instant | null = null;
  #watchedConnection: Connection | null = null;
  /** The connection with notifications that no wait has taken yet. */
  #notifiedConnection: Connection | null = null;

  constructor(world: OperationWorld, connections: Connections) {
    this.world = world;
    this.connections = connections;
  }

  get isAsleep(): boolean {
    return this.#wakesAt !== null && this.world.now() < this.#wakesAt && !isBroken(this.#watchedConnection);
  }

  get isAsleepWithoutTimeout(): boolean {
    return this.isAsleep && this.#wakesAt === Number.POSITIVE_INFINITY;
  }

  get fingerprint(): unknown {
    return [this.isAsleep && String(this.#wakesAt), this.#hasNotification];
  }

  get #hasNotification(): boolean {
    return this.#notifiedConnection !== null && !isBroken(this.#notifiedConnection);
  }

  /** Takes the notifications of one commit. Returns whether they end a sleep; otherwise they end the next wait. */
  receive(connection: Connection): boolean {
    const { isAsleep } = this;
    if (isAsleep) this.#wakesAt = null;
    else this.#notifiedConnection = connection;
    return isAsleep;
  }

  /** The reply says whether the process sleeps. With `lost-reply`, the connection breaks during the wait. */
  createCall(milliseconds: number | null): ServerCall {
    const throwUnsupportedFault = () => {
      throw new Bug('a wait can only lose its connection');
    };
    return {
      name: 'wait',
      subject: null,
      client: replicationDriver,
      isServerDown: () => false,
      apply: async () => this.#start(milliseconds),
      refuse: throwUnsupportedFault,
      loseConnection: async () => {
        this.#wakesAt = null;
        await this.connections.latest()?.disconnect();
      },
      setInFlight: throwUnsupportedFault,
    };
  }

  #start(milliseconds: number | null): ServerResult {
    this.world.deliverNotifications?.();
    this.#watchedConnection = this.connections.latest();
    const disconnect = isBroken(this.#watchedConnection) ? 'disconnect' : null;
    const endedBy = this.#hasNotification ? 'notification' : disconnect;
    this.#notifiedConnection = null;
    this.#wakesAt = endedBy ? null : this.world.now() + (milliseconds ?? Number.POSITIVE_INFINITY);
    return successResult({ kind: 'wait', milliseconds, endedBy }, endedBy === null);
  }
}

function isBroken(connection: Connection | null): boolean {
  return connection !== null && (connection.lost || connection.sessionEnded);
}
