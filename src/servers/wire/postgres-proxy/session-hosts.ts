import { PreparedTransactions } from './prepared-transactions.ts';
import type { ProxyEvent } from './proxy-event.ts';
import type { ConfirmFaults } from './replication/confirm-rule.ts';
import { Slots } from './replication/slots.ts';
import type { SessionHost } from './session.ts';
import type { StatementWatcher } from './statements.ts';
import type { Upstream } from './upstream.ts';

type SharedHostState = Omit<SessionHost, 'upstream' | 'prepared' | 'slots'>;

/**
 * Creates the state shared by one database's sessions. Login and statement events include the database name, if it has
 * one.
 */
export function createSessionHost(
  upstream: Upstream,
  shared: SharedHostState,
  confirmFaults: ConfirmFaults,
): SessionHost {
  const { gatekeeper } = shared;
  const prepared = new PreparedTransactions(gatekeeper, shared.report);
  const slots = new Slots(upstream, gatekeeper, shared.report, confirmFaults);
  const host = { ...shared, upstream, prepared, slots };
  const { name: database } = upstream;
  if (database === undefined) return host;
  const { watcher: sharedWatcher } = shared;
  const watcher: StatementWatcher | undefined = sharedWatcher && {
    statement: (statement, session) => sharedWatcher.statement({ ...statement, database }, session),
    login: () => sharedWatcher.login(),
    change: async () => sharedWatcher.change?.(),
  };
  const report = (event: ProxyEvent) =>
    shared.report(event.kind === 'login' || event.kind === 'statement' ? { ...event, database } : event);
  return { ...host, watcher, report };
}
