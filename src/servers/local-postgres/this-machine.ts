import { findInstallation } from './installation.ts';
import { type LocalServer, type StartOptions, startLocalServer } from './local-server.ts';
import { pickServerUser } from './server-user.ts';

/**
 * Finds and starts a local PostgreSQL server.
 * @throws UsageError if there is no PostgreSQL, or it does not start.
 */
export async function startOnThisMachine(
  maxConnections: number,
  { prefersContrib = false, ...options }: StartOptions & { readonly prefersContrib?: boolean } = {},
): Promise<LocalServer> {
  const user = pickServerUser();
  const installation = findInstallation(
    { env: process.env, cwd: process.cwd(), root: '', user },
    prefersContrib,
    options.version,
  );
  return startLocalServer(installation, user, maxConnections, options);
}
