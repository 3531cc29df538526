import { UsageError } from '../../common/model/errors.ts';
import { type EngineOptions, openEngine, type PostgresEngine } from '../engine.ts';
import { serverErrorText } from '../messages/server-messages.ts';
import { readAddress } from '../postgres/server/address.ts';
import { ServerConnection } from '../postgres/server/connection.ts';
import { commonSettings } from '../postgres/server/settings.ts';
import { ServerUnavailable } from '../postgres/server/unavailable.ts';
import type { LocalServer } from './local-server.ts';
import { startOnThisMachine } from './this-machine.ts';

/** PostgreSQL's default `max_connections`. */
const connectionsPerWorker = 100;

/**
 * Starts one server, with a database for each worker. Closing the last engine removes the server. `signal` aborts its
 * startup.
 * @throws UsageError if there is no PostgreSQL, or it does not start.
 */
export async function openLocalEngines(
  options: EngineOptions,
  workers: number,
  signal?: AbortSignal,
): Promise<PostgresEngine[]> {
  const server = await startOnThisMachine(workers * connectionsPerWorker, { signal });
  const openEngines = new Set<PostgresEngine>();
  try {
    for (let worker = 1; worker <= workers; worker++) openEngines.add(await openWorkerEngine(server, worker, options));
  } catch (error) {
    await server.stop();
    throw error;
  }
  return [...openEngines].map((engine) => ({
    ...engine,
    close: async () => {
      try {
        await engine.close();
      } finally {
        const wasOpen = openEngines.delete(engine);
        if (wasOpen && openEngines.size === 0) await server.stop();
      }
    },
  }));
}

/** Schemas, advisory locks and extensions belong to a database, so workers cannot share one. */
async function openWorkerEngine({ url }: LocalServer, worker: number, options: EngineOptions): Promise<PostgresEngine> {
  // Without `sslmode`, PGSSLMODE would apply.
  const urlOf = (database: string) => new URL(`/${database}?sslmode=disable`, url).href;
  const database = worker === 1 ? 'postgres' : `worker_${worker}`;
  if (worker > 1) await createDatabase(urlOf('postgres'), database);
  return openEngine({ ...options, postgres: urlOf(database), isTemporary: true });
}

async function createDatabase(url: string, name: string): Promise<void> {
  try {
    const admin = await ServerConnection.open(readAddress(url), 'inbox_sim', commonSettings);
    const { failure } = await admin.script(`CREATE DATABASE ${name}`).finally(() => admin.close());
    if (failure) throw new ServerUnavailable('other', '--postgres local', failure.message);
  } catch (error) {
    throw error instanceof ServerUnavailable ? new UsageError(serverErrorText(error)) : error;
  }
}
