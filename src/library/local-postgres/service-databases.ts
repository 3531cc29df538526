import { readAddress } from '../../servers/postgres/server/address.js';
import { type Databases, openDatabases } from '../../verify/database/databases.js';
import { InternalSession } from '../../verify/database/internal-session.js';
import type { StartOptions } from './local-server.js';
import { localServer } from './option.js';
import { startOnThisMachine } from './this-machine.js';
import { openOnUserServer } from './user-server.js';

/** Many service instances run concurrently, each with its own connection pool. */
const maxConnections = 500;

/**
 * Opens the databases for real services on the `--postgres` server: `local` or a URL. Closing them removes a local
 * server immediately, which interrupts all pending queries. `signal` and `options` apply to that server's startup.
 * @throws UsageError if there is no local PostgreSQL, or it does not start.
 * @throws ServerUnavailable
 */
export async function openServiceDatabases(
  postgres: string,
  signal?: AbortSignal,
  options: Pick<StartOptions, 'version' | 'locale' | 'trustsLogins'> = {},
): Promise<Databases> {
  if (postgres !== localServer) return openOnUserServer(postgres);
  const server = await startOnThisMachine(maxConnections, {
    ...options,
    prefersContrib: true,
    signal,
    allowsPrepared: true,
    allowsReplication: true,
  });
  try {
    // Without `sslmode`, PGSSLMODE would apply.
    const url = `${server.url}?sslmode=disable`;
    const databases = await openDatabases(options.trustsLogins ? await createControlDatabase(url) : url, {
      ownsServer: true,
    });
    const close = () => {
      databases.close().catch(() => {});
      return server.stop();
    };
    return { ...databases, close };
  } catch (error) {
    await server.stop();
    throw error;
  }
}

/** Clients may use the database `postgres` and set default roles. Returns a URL for our sessions that neither affects. */
async function createControlDatabase(url: string): Promise<string> {
  const session = new InternalSession(readAddress(url), 'inbox_sim');
  await session
    .use((admin) => admin.runInternal('CREATE DATABASE inbox_sim STRATEGY FILE_COPY'))
    .finally(() => session.close());
  return `${url.replace('/postgres?', '/inbox_sim?')}&options=${encodeURIComponent('-c role=none')}`;
}
