import { PreparedTransactions } from './prepared-transactions.js';
import { ConnectionRejected, type ProxyEvent } from './proxy-event.js';
import type { ConfirmFaults } from './replication/confirm-rule.js';
import { Slots } from './replication/slots.js';
import type { SessionHost } from './session.js';
import type { StatementWatcher } from './statements.js';
import type { Upstream } from './upstream.js';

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
  const { watcher: inner } = shared;
  const watcher: StatementWatcher | undefined = inner && {
    statement: (statement, session) => inner.statement({ ...statement, database }, session),
    login: () => inner.login(),
    change: async () => inner.change?.(),
  };
  const report = (event: ProxyEvent) =>
    shared.report(event.kind === 'login' || event.kind === 'statement' ? { ...event, database } : event);
  return { ...host, watcher, report };
}

/**
 * Selects the database for a client. An unnamed database accepts every client.
 * @throws ConnectionRejected
 */
export function hostFor(hosts: readonly SessionHost[], parameters: ReadonlyMap<string, string>): SessionHost {
  // As in PostgreSQL, the database name defaults to the user name.
  const name = Buffer.from(parameters.get('database') || parameters.get('user') || '', 'latin1').toString();
  const host = hosts.find(({ upstream }) => (upstream.name ?? name) === name);
  if (host) return host;
  const known = hosts.flatMap(({ upstream }) => upstream.name ?? []);
  const message = `database "${name}" does not exist; inbox-sim has ${known.join(', ')}`;
  throw new ConnectionRejected({ reason: 'unknown-database', name, known }, '3D000', message);
}
