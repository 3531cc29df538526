// Keep the imports of this file light: commands load it first, so that PostgreSQL starts while the rest loads.

import { platform } from '#platform';
import { UsageError } from '../common/model/errors.ts';
import { serverErrorText, serverMessages } from './messages/server-messages.ts';
import type { DatabaseServer } from './postgres/database.ts';
import { type LimitOptions, toEngineLimits } from './postgres/limit-options.ts';
import { PgliteServer } from './postgres/pglite/pglite-server.ts';
import { ServerUnavailable } from './postgres/server/unavailable.ts';
import type { EngineLimits } from './postgres/watchdog.ts';

export interface EngineOptions extends LimitOptions {
  /** The URL of a PostgreSQL server to use instead of PGlite. */
  readonly postgres?: string;
  /** Whether that is a temporary server, whose database nothing else uses. */
  readonly isTemporary?: boolean;
}

/** The PostgreSQL instance that scenarios run on: PGlite or a real server. */
export interface PostgresEngine {
  readonly server: DatabaseServer;
  /** A server's name and version, such as `PostgreSQL 18.4`; null for PGlite. */
  readonly description: string | null;
  /** A message for the user about how PostgreSQL started. */
  readonly warning: string | null;
  /** Removes everything that the runs created on a server. */
  close(): Promise<void>;
}

/** One PGlite instance per worker. Later commands reuse them, and they stop when the process exits. */
const pgliteServers: PgliteServer[] = [];

/**
 * Starts PGlite or connects to a server. Concurrent workers need different `worker` numbers.
 * @throws UsageError if the server cannot be used.
 */
export function openEngine(options: EngineOptions, worker = 0): Promise<PostgresEngine> {
  const limits = toEngineLimits(options);
  return options.postgres === undefined
    ? openPglite(limits, worker)
    : connect(options.postgres, limits, options.isTemporary);
}

/** Starts a new PGlite in the background, with its time and memory limits enforced. */
export function startPglite(limits: Partial<EngineLimits>): PgliteServer {
  return new PgliteServer({ host: platform.host, limits });
}

async function openPglite(limits: Partial<EngineLimits>, worker: number): Promise<PostgresEngine> {
  pgliteServers[worker] ??= startPglite(limits);
  const server = pgliteServers[worker];
  server.setLimits(limits);
  const warning = (await server.startedFromArchive()) ? null : serverMessages().noArchive;
  return { server, description: null, warning, close: async () => {} };
}

async function connect(url: string, limits: Partial<EngineLimits>, isTemporary = false): Promise<PostgresEngine> {
  // Loaded on demand: the `pg` package runs only on Node.
  const { openPostgres } = await import('./postgres/server/open-postgres.ts');
  try {
    const server = await openPostgres(url, { host: platform.host, limits, isTemporary });
    return { server, description: `PostgreSQL ${server.facts.version}`, warning: null, close: () => server.close() };
  } catch (error) {
    throw error instanceof ServerUnavailable ? new UsageError(serverErrorText(error), { cause: error }) : error;
  }
}
