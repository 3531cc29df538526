import { type ChannelNotification, keepOwnNotifications } from '../notifications.ts';
import type { EmbeddedSession } from './embedded-session.ts';

/** `session` is the id of the listener. */
export interface NotificationDelivery extends ChannelNotification {
  readonly session: number;
}

/** Collects the notifications of the embedded sessions. */
export class Listeners {
  readonly sessions: ReadonlyMap<number, EmbeddedSession>;
  /** The database of each pid whose notifications a busy listener may still get. */
  readonly #senders = new Map<number, string>();

  constructor(sessions: ReadonlyMap<number, EmbeddedSession>) {
    this.sessions = sessions;
  }

  /** Call this whenever a statement of `sender` has finished. */
  collectAfter(sender: EmbeddedSession): NotificationDelivery[] {
    const deliveries: NotificationDelivery[] = [];
    let hasBusyListener = false;
    this.addSender(sender);
    for (const { id, mayListen, connection, isIdle, isDriver, database } of this.sessions.values()) {
      if (!mayListen || !connection) continue;
      hasBusyListener ||= !isIdle;
      // A backend handles the sender's signal only while it runs.
      if (isIdle && connection.backend.hasSignals) connection.script('');
      const received = connection.notifications.splice(0);
      const driverPid = isDriver ? connection.backend.pid : null;
      for (const notification of keepOwnNotifications(received, database.name, this.#senders, driverPid))
        deliveries.push({ session: id, ...notification });
    }
    if (!hasBusyListener) this.reset();
    return deliveries;
  }

  /** Call this when a statement waits, because a procedure may have committed a notification before that. */
  addSender({ connection, database }: EmbeddedSession): void {
    const hasListener = [...this.sessions.values()].some(({ mayListen }) => mayListen);
    if (connection && hasListener) this.#senders.set(connection.backend.pid, database.name);
  }

  /** Whether a session of `database` may get this pid, without seeming to have sent another database's notification. */
  allowsPid(pid: number, database: string): boolean {
    return (this.#senders.get(pid) ?? database) === database;
  }

  reset(): void {
    this.#senders.clear();
  }
}
