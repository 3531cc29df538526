import type { Cluster } from '../backends/cluster.ts';
import { originalFunction } from '../setup-sql.ts';
import { Connection } from './connection.ts';

/** The idle backends that outlive a scenario. Each takes about 3 MB. */
const maxIdleBackends = 8;

/** A backend with a larger private memory is not reused, because every switch to it would be slow. */
const maxImageBytes = 8 * 1024 * 1024;

/**
 * A backend keeps cache entries and trigger plans for dropped tables, and every context switch copies them. They are
 * discarded after this many new databases.
 */
const databasesPerCleanup = 16;

const queryCanceled = '57014';

/** Removes the state of a backend's previous session. Unlike DISCARD ALL, it keeps the cached plans. */
export const clearSessionSql = 'CLOSE ALL; RESET ALL; DEALLOCATE ALL; UNLISTEN *; DISCARD SEQUENCES';

/** Publishes a backend's statistics, so that they can be reset. Reseeds `random()`, in case a session set a seed. */
export const endScenarioSql = `SELECT pg_catalog.pg_stat_force_next_flush(),
  pg_catalog.setseed(('x' || left(${originalFunction('gen_random_uuid')}()::text, 8))::bit(32)::int / 2147483648.0)`;

/** Reuses the backends of closed sessions, because a new one takes about as long as 20 statements. */
export class BackendPool {
  readonly cluster: Cluster;
  /** Ordered by pid. */
  #idle: Connection[] = [];
  /** The idle backends that the current scenario has used. */
  readonly #usedInScenario = new Set<Connection>();
  #databasesSinceCleanup = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the backend with the lowest free pid, so that pids do not depend on earlier scenarios. Null if all are in
   * use. The caller must run {@link clearSessionSql}.
   */
  take(): Connection | null {
    const { cluster } = this;
    const [lowestIdle] = this.#idle;
    if (!lowestIdle || cluster.nextPid < lowestIdle.backend.pid)
      return cluster.isFull ? null : new Connection(cluster.fork());
    this.#idle.shift();
    lowestIdle.backend.setVisible(true);
    return lowestIdle;
  }

  /** Releases everything that another session could notice, as a disconnect does. */
  release(connection: Connection, mayListen = false): void {
    const { backend } = connection;
    this.#usedInScenario.delete(connection);
    // An EXCEPTION clause could catch a cancellation, and go on to commit.
    if (backend.waitsInSubtransaction) {
      backend.terminate();
      return;
    }
    if (backend.isWaiting) {
      while (backend.isWaiting) backend.resume({ code: queryCanceled, message: 'the connection was closed' });
      connection.takeReply();
    }
    if (connection.status !== 'I') connection.runInternal('ROLLBACK');
    if (backend.holdsLocks) connection.runInternal('SELECT pg_catalog.pg_advisory_unlock_all()');
    if (mayListen) connection.runInternal('UNLISTEN *');
    connection.captured.takeCommitted();
    if (backend.hasCustomSettings || backend.imageBytes > maxImageBytes) {
      backend.terminate();
      return;
    }
    backend.setVisible(false);
    this.#usedInScenario.add(connection);
    this.#idle = [...this.#idle, connection].sort((one, other) => one.backend.pid - other.backend.pid);
  }

  recordDatabase(): void {
    this.#databasesSinceCleanup++;
  }

  /** Call this when all sessions of a scenario have been released. */
  endScenario(): void {
    const needsCleanup = this.#databasesSinceCleanup >= databasesPerCleanup;
    for (const { backend } of this.#idle.splice(needsCleanup ? 0 : maxIdleBackends)) backend.terminate();
    for (const connection of this.#idle)
      if (this.#usedInScenario.has(connection)) connection.runInternal(endScenarioSql);
    this.#usedInScenario.clear();
    if (!needsCleanup) return;
    this.cluster.first.discardCaches();
    this.#databasesSinceCleanup = 0;
  }
}
