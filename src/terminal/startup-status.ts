import { localServer } from '../servers/local-postgres/option.ts';
import { serverMessages } from '../servers/messages/server-messages.ts';
import { StatusLine } from './interactive/status-line.ts';

/** Shows progress until `starting` settles, if `postgres` asks for a temporary server. */
export function withStartupStatus<T>(postgres: string, starting: Promise<T>): Promise<T> {
  if (postgres !== localServer) return starting;
  const status = new StatusLine().autoRefresh(() => serverMessages().server.local.starting);
  return starting.finally(() => status.end());
}
