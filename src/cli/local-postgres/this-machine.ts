import { cliMessages } from '../../app/cli-messages.js';
import { StatusLine } from '../terminal/status-line.js';
import { findInstallation } from './installation.js';
import { type LocalServer, type StartOptions, startLocalServer } from './local-server.js';
import { serverUser } from './server-user.js';

/**
 * Finds and starts a local PostgreSQL server, showing progress.
 * @throws UsageError if there is no PostgreSQL, or it does not start.
 */
export async function startOnThisMachine(
  maxConnections: number,
  prefersContrib = false,
  options: StartOptions = {},
): Promise<LocalServer> {
  const status = new StatusLine().autoRefresh(() => cliMessages().server.local.starting);
  try {
    const user = serverUser();
    const installation = findInstallation({ env: process.env, cwd: process.cwd(), root: '', user }, prefersContrib);
    return await startLocalServer(installation, user, maxConnections, options);
  } finally {
    status.end();
  }
}
