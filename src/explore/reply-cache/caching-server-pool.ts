import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { buildDefinitions } from '../../simulator/engine/world/databases.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { CachingServer } from './caching-server.ts';
import { findSqlTraits } from './sql-traits.ts';

/**
 * Keeps one caching server per set of database definitions, all over the same PostgreSQL. Similar scenarios, such as
 * the candidates for a counterexample, then share their cached replies.
 */
export class CachingServerPool {
  readonly server: DatabaseServer;
  readonly #byDefinitions = new Map<string, CachingServer>();
  #active: CachingServer | null = null;

  constructor(server: DatabaseServer) {
    this.server = server;
  }

  /** The server to run `scenario` on. It is valid until the next call. */
  serverFor(scenario: Scenario, variant?: string): DatabaseServer {
    const definitions = buildDefinitions(scenario, variant);
    const traits = findSqlTraits(scenario);
    const key = JSON.stringify([definitions, traits]);
    // A replica cannot be restored, so a scenario with one runs uncached.
    const cachingServer = definitions && (this.#byDefinitions.get(key) ?? new CachingServer(this.server));
    cachingServer?.setSqlTraits(traits);
    if (cachingServer) this.#byDefinitions.set(key, cachingServer);
    if (cachingServer !== this.#active) this.#active?.release();
    this.#active = cachingServer;
    return cachingServer ?? this.server;
  }

  /** Call this before other code uses the server. The caches stay valid. */
  release(): void {
    this.#active?.release();
    this.#active = null;
  }
}
