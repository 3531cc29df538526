import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { assertDefined } from '../../../common/base/assert.ts';
import { ServerUnavailable } from '../../postgres/server/unavailable.ts';
import { ArmedFaults } from '../armed-faults.ts';
import { listenOnLoopback } from '../own-listeners.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { type CommitFaults, matchesRule } from './commit-rule.ts';
import { keySetting } from './gate-sql.ts';
import { Gatekeeper } from './gatekeeper.ts';
import { errorMessage } from './messages.ts';
import { ProxyClient } from './proxy-client.ts';
import { ConnectionRejected, limitExceeded, noReplication, type ProxyEvent } from './proxy-event.ts';
import { type ProxyLimits, proxyLimits } from './proxy-limits.ts';
import { serverErrors } from './real-errors.ts';
import type { ConfirmFaults } from './replication/confirm-rule.ts';
import { requestedDatabaseSetting } from './replication/slot-sql.ts';
import { type Login, type Route, readLogin, routeByName } from './routes.ts';
import { Session, type SessionHost } from './session.ts';
import { createSessionHost } from './session-hosts.ts';
import { readStartup } from './startup.ts';
import type { StatementWatcher } from './statements.ts';
import { logIn, type Upstream } from './upstream.ts';

/** The proxy accepts any password, so it listens only on loopback. */
const loopback = '127.0.0.1';
const dropIntervalMilliseconds = 20;

export interface ProxyOptions {
  /** Pass 0 to pick a free port. */
  readonly port: number;
  readonly upstream: Upstream | readonly Upstream[];
  /**
   * Selects the database and the role on the server of `upstream`. By default, a client selects an upstream by name.
   */
  readonly route?: ((login: Login) => Promise<Route>) | undefined;
  onEvent(event: ProxyEvent): void;
  readonly watcher?: StatementWatcher;
  readonly limits?: Partial<ProxyLimits>;
}

export interface PostgresProxy {
  readonly address: { readonly host: string; readonly port: number };
  /** Calling `drop` closes the held connections, so their held commits never happen. */
  readonly faults: CommitFaults;
  readonly confirmFaults: ConfirmFaults;
  /**
   * Returns the number of open server sessions. A session may outlive its client briefly, or while a fault holds it.
   */
  sessions(): number;
  /** Simulates a server restart: terminates all sessions and rejects logins until the returned function is called. */
  startOutage(): () => void;
  /** The sessions that stream a replication slot. */
  streams(): Pick<Session, 'goSilent'>[];
  /** Stops listening immediately, and resolves when all sessions have ended. */
  close(): Promise<void>;
}

/**
 * Proxies clients to a database on a real server. If there are several databases, clients select one by name. The proxy
 * needs one extra server connection.
 * @throws Node's error if it cannot listen.
 */
export async function openPostgresProxy(options: ProxyOptions): Promise<PostgresProxy> {
  const { upstream, watcher, onEvent: report } = options;
  const limits = { ...proxyLimits, ...options.limits };
  const faults: CommitFaults = new ArmedFaults(matchesRule);
  const confirmFaults: ConfirmFaults = new ArmedFaults(() => true);
  const reportUnlessClosing = (event: ProxyEvent) => {
    const isCausedByClose = closing !== null && event.kind === 'refused';
    if (!isCausedByClose) report(event);
  };
  const fail = (client: Socket, error: unknown) => closeWithError(client, error, reportUnlessClosing);
  const upstreams = [upstream].flat();
  const gatekeeper = new Gatekeeper(assertDefined(upstreams[0], 'upstream').controlAddress);
  const shared = { watcher, faults, gatekeeper, report, fail };
  const route = options.route ?? (async (login: Login) => routeByName(upstreams, login));
  const hosts = new WeakMap<Upstream, SessionHost>();
  const clients = new Set<Socket>();
  const sessions = new Set<Session>();
  const activeHandlers = new Set<Promise<void>>();
  let isInOutage = false;
  let closing: Promise<void> | null = null;

  async function serve(connection: ProxyClient): Promise<void> {
    const isOverConnectionLimit = clients.size > limits.connections;
    const startup = await readStartupInTime(connection, limits.startupMilliseconds, fail);
    const client = connection.socket;
    if (startup?.kind !== 'session') {
      if (startup) await Promise.all([...sessions].map((session) => session.cancel(startup.key)));
      return client.destroySoon();
    }
    if (await hasClosed(client)) return;
    if (isOverConnectionLimit) throw limitExceeded('connections', limits.connections);
    const target = await route(readLogin(startup.parameters));
    const host = hosts.get(target.upstream) ?? createSessionHost(target.upstream, shared, confirmFaults);
    hosts.set(target.upstream, host);
    if (startup.isReplication && !host.upstream.ownsServer) throw noReplication();
    const rejection = isInOutage ? serverErrors.startingUp : watcher?.login();
    if (rejection) return void client.end(errorMessage('FATAL', rejection.code, rejection.message));
    await gatekeeper.connect();
    const parameters = startup.parameters.set(keySetting, String(gatekeeper.key));
    const user = parameters.get('user') ?? '';
    parameters.set(requestedDatabaseSetting, parameters.get('database') || user);
    const server = await logIn({ ...host.upstream, address: target.address }, parameters, limits.messageBytes);
    if (client.destroyed) return void server.socket.destroy();
    const clientPort = client.remotePort;
    const reportWithPort = (event: ProxyEvent) =>
      host.report(event.kind === 'committed' ? { ...event, clientPort } : event);
    const session = new Session(connection, server, { ...host, report: reportWithPort }, startup);
    sessions.add(session);
    const ended = session.run().finally(() => sessions.delete(session));
    host.report({ kind: 'login', clientPort });
    await ended;
  }

  const listener = createServer({ noDelay: true }, (client) => {
    clients.add(client);
    client.on('error', () => {}).on('close', () => clients.delete(client));
    const connection = new ProxyClient(client, limits.messageBytes);
    const handler = serve(connection)
      .catch((error) => fail(connection.socket, error))
      .finally(() => activeHandlers.delete(handler));
    activeHandlers.add(handler);
  });
  await listenOnLoopback(listener, options.port);
  // The OS ran out of sockets.
  listener.on('error', () => report({ kind: 'refused', rejection: { reason: 'limit', limit: 'connections' } }));

  async function close(): Promise<void> {
    listener.close();
    for (const session of sessions) session.cut();
    for (const client of clients) client.destroy();
    await dropUntil(Promise.all(activeHandlers), [faults, confirmFaults]);
    await gatekeeper.close();
  }

  return {
    address: { host: loopback, port: (listener.address() as AddressInfo).port },
    faults,
    confirmFaults,
    sessions: () => sessions.size,
    streams: () => [...sessions].filter(({ isStreaming }) => isStreaming),
    startOutage() {
      isInOutage = true;
      for (const session of sessions) void session.endWith(serverErrors.shutdown);
      return () => {
        isInOutage = false;
      };
    },
    close: () => (closing ??= close()),
  };
}

function readStartupInTime(client: ProxyClient, milliseconds: number, fail: SessionHost['fail']) {
  const timer = setTimeout(() => {
    client.abortHandshake();
    fail(client.socket, limitExceeded('startupMilliseconds', milliseconds));
  }, milliseconds);
  return readStartup(client).finally(() => clearTimeout(timer));
}

/** Node reads the end of a connection one turn of the event loop after the data that arrived with it. */
async function hasClosed(client: Socket): Promise<boolean> {
  await nextTurn();
  await nextTurn();
  return !client.writable;
}

/** Keeps dropping held messages until `ended` settles, because an in-flight commit may still have its reply held. */
async function dropUntil(ended: Promise<unknown>, faults: readonly (CommitFaults | ConfirmFaults)[]): Promise<void> {
  const drop = () => {
    for (const fault of faults) fault.drop();
  };
  for (const fault of faults) fault.disarm();
  drop();
  const dropTimer = setInterval(drop, dropIntervalMilliseconds);
  await ended.finally(() => clearInterval(dropTimer));
}

/** Closes a connection, and reports the reason to the client and the event listener. */
function closeWithError(client: Socket, error: unknown, report: ProxyOptions['onEvent']): void {
  const cause = error instanceof ServerUnavailable ? toRejection(error) : error;
  if (cause instanceof ConnectionRejected) {
    report({ kind: 'refused', rejection: cause.rejection });
    if (client.writable) client.write(errorMessage('FATAL', cause.code, cause.message));
  } else report({ kind: 'bug', error });
  client.destroySoon();
}

function toRejection({ reason, message }: ServerUnavailable): ConnectionRejected {
  return new ConnectionRejected(
    { reason: 'server', detail: message },
    reason === 'connections' ? sqlState.tooManyConnections : sqlState.connectionFailure,
    message,
  );
}
