import { createWordFilter } from '../../servers/postgres/sql/phrases.ts';
import type { StatementWatcher } from '../../servers/wire/postgres-proxy/statements.ts';
import type { Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import type { Database } from '../../verify/database/database.ts';

/** Long enough for a migration's next statement, which would be several times slower with a new session. */
const idleMilliseconds = 500;

const maySeeSessions = createWordFilter('database pg_stat_activity');

/**
 * Closes the sessions that watch new tables, because they would show up in `pg_stat_activity`, and prevent dropping or
 * cloning their database. They close when idle, and before a statement that could notice them.
 */
export class IdleSessions {
  readonly #timers = new Map<Database, NodeJS.Timeout>();

  readonly watcher: StatementWatcher = {
    statement: async ({ text }) => {
      if (maySeeSessions(text)) await this.closeAll();
      return null;
    },
    login: () => null,
  };

  /** Returns the database's upstream, with its session under this control. */
  manage(database: Database): Upstream {
    const { upstream } = database;
    const tablesChanged = async () => {
      await upstream.tablesChanged();
      clearTimeout(this.#timers.get(database));
      this.#timers.set(database, setTimeout(() => this.#close(database), idleMilliseconds).unref());
    };
    return { ...upstream, tablesChanged };
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.#timers.keys()].map((database) => this.#close(database)));
  }

  async #close(database: Database): Promise<void> {
    const timer = this.#timers.get(database);
    clearTimeout(timer);
    await database.disconnect();
    if (this.#timers.get(database) === timer) this.#timers.delete(database);
  }
}
