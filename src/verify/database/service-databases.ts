import type { StartOptions } from '../../servers/local-postgres/local-server.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import { startOnThisMachine } from '../../servers/local-postgres/this-machine.ts';
import { type Databases, openDatabases } from './databases.ts';
import { openOnUserServer } from './user-server.ts';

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
    // Our sessions must not inherit a default role that a client sets.
    const roleOption = options.trustsLogins ? `&options=${encodeURIComponent('-c role=none')}` : '';
    const databases = await openDatabases(url + roleOption, { ownsServer: true });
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
