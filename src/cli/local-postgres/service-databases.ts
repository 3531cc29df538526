import { type Databases, openDatabases } from '../../verify/database/databases.js';
import { startOnThisMachine } from './this-machine.js';

/** Many copies of a service run at a time, each with its pool. */
const maxConnections = 500;

/**
 * The databases for real services, on the server that `--postgres` names: `local` or a URL. Closing them removes a
 * local server.
 * @throws UsageError if there is no local PostgreSQL, or it does not start.
 * @throws ServerUnavailable
 */
export async function openServiceDatabases(postgres: string): Promise<Databases> {
  if (postgres !== 'local') return openDatabases(postgres);
  const local = await startOnThisMachine(maxConnections, true);
  try {
    // Without `sslmode`, PGSSLMODE would apply.
    const databases = await openDatabases(`${local.url}?sslmode=disable`, { ownsServer: true });
    return { ...databases, close: () => databases.close().finally(local.stop) };
  } catch (error) {
    await local.stop();
    throw error;
  }
}
