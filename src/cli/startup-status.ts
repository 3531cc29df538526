import { cliMessages } from '../app/cli-messages.js';
import { localServer } from '../library/local-postgres/option.js';
import { StatusLine } from './terminal/status-line.js';

/** Shows progress until `starting` settles, if `postgres` asks for a temporary server. */
export function withStartupStatus<T>(postgres: string, starting: Promise<T>): Promise<T> {
  if (postgres !== localServer) return starting;
  const status = new StatusLine().autoRefresh(() => cliMessages().server.local.starting);
  return starting.finally(() => status.end());
}
