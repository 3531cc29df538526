import { nodeHost } from '../platform/node/host.js';
import { PgliteServer } from '../postgres/pglite/pglite-server.js';
import type { DatabaseServer } from '../postgres/ports.js';
import type { PostgresServer } from '../postgres/server/postgres-server.js';
import { ServerUnavailable } from '../postgres/server/unavailable.js';
import { changedLimits, type LimitFlags } from './commands/run/run-flags.js';
import { postponeOptimisation } from './compilation.js';
import { UsageError } from './exit.js';
import { onInterrupt } from './interrupt.js';
import { writeStderr } from './stderr.js';
import { serverProblem, words } from './words.js';

export interface EngineFlags extends LimitFlags {
  /** The URL of a server; the embedded PostgreSQL where there is none. */
  readonly postgres?: string;
}

/** The PostgreSQL that scenarios are played on. */
export interface Engine {
  readonly server: DatabaseServer;
  /** What a server says it is, such as `PostgreSQL 18.4`; null for the embedded one. */
  readonly about: string | null;
  /** Leaves nothing behind on a server. */
  close(): Promise<void>;
}

/** The embedded servers that the commands of this process have started, one for each worker of a suite. */
const embeddedServers: PgliteServer[] = [];

/**
 * Starts PostgreSQL in the background; await the result, which rejects with a {@link UsageError} where a server cannot be
 * used. Workers that play at the same time need different numbers.
 */
export function startEngine(flags: EngineFlags, worker = 0): Promise<Engine> {
  const engine = flags.postgres === undefined ? embedded(flags, worker) : onServer(flags.postgres, flags);
  // It may fail before anybody waits for it.
  engine.catch(() => {});
  return engine;
}

async function embedded(flags: EngineFlags, worker: number): Promise<Engine> {
  postponeOptimisation();
  const limits = changedLimits(flags);
  embeddedServers[worker] ??= new PgliteServer({ host: nodeHost, limits });
  const server = embeddedServers[worker];
  server.setLimits(limits);
  if (!(await server.startedFromArchive())) writeStderr(`${words().noArchive}\n`);
  // The next command of this process uses it again, and the end of the process ends it.
  return { server, about: null, close: async () => {} };
}

async function onServer(url: string, flags: EngineFlags): Promise<Engine> {
  const { openPostgres } = await import('../postgres/server/open-postgres.js');
  let server: PostgresServer;
  try {
    server = await openPostgres(url, { host: nodeHost, limits: changedLimits(flags) });
  } catch (error) {
    throw error instanceof ServerUnavailable ? new UsageError(serverProblem(error), { cause: error }) : error;
  }
  onInterrupt(() => server.close());
  return { server, about: `PostgreSQL ${server.facts.version}`, close: () => server.close() };
}
