import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { SqlHost } from '../../../common/model/external-handler.ts';
import type { Language } from '../../../common/model/text.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { authenticationOk, backendKeyData, errorResponse, parameterStatus } from './backend-messages.ts';
import { ClientSocket } from './client-socket.ts';
import { HostCalls } from './host-calls.ts';
import { runMessageLoop } from './message-loop.ts';
import { SessionSettings } from './session-settings.ts';
import { type Credentials, readStartup } from './startup.ts';
import { Disconnected, fatalError, WireError } from './wire-error.ts';
import { type WireHints, wireHints } from './wire-hints.ts';
import { wireLimits } from './wire-limits.ts';
import { WireSession } from './wire-session.ts';

export interface WireServer {
  /** The TCP port on 127.0.0.1. */
  readonly port: number;
  readonly user: string;
  readonly password: string;
  /**
   * Closes the port and all connections. The host gets no further calls, not even `close`. If the host or the server
   * threw an unexpected error, the promise rejects with it, so that the failure is not attributed to the handler.
   */
  close(): Promise<void>;
}

/**
 * Serves `host` over the PostgreSQL protocol. It takes over `listener`, or else opens a free loopback port. `language`
 * is used for error hints.
 */
export async function serveWire(host: SqlHost, language: Language = 'en', listener?: Server): Promise<WireServer> {
  const user = 'inbox_sim';
  const password = randomBytes(16).toString('hex');
  const connections = new Connections(host, { user, password, database: host.database }, wireHints[language]);
  const server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) => void connections.serve(socket));
  server.maxConnections = wireLimits.sockets;
  await once(server.listen(listener ?? { port: 0, host: '127.0.0.1' }), 'listening');
  server.on('error', (error) => connections.unexpectedErrors.push(error));
  const close = async () => {
    connections.closeAll();
    await new Promise((resolve) => server.close(resolve));
    const [error] = connections.unexpectedErrors.splice(0);
    if (error) throw error;
  };
  return { port: (server.address() as AddressInfo).port, user, password, close };
}

class Connections {
  private readonly host: SqlHost;
  private readonly credentials: Credentials;
  private readonly hints: WireHints;
  readonly unexpectedErrors: unknown[] = [];
  private readonly sockets = new Set<Socket>();
  /** The sessions, keyed by the process id used in cancel requests. */
  private readonly sessions = new Map<number, { readonly secret: number; readonly calls: HostCalls }>();
  private readonly closing = new AbortController();
  private lastProcessId = 0;

  constructor(host: SqlHost, credentials: Credentials, hints: WireHints) {
    this.host = host;
    this.credentials = credentials;
    this.hints = hints;
  }

  /** Never rejects. */
  async serve(socket: Socket): Promise<void> {
    const client = new ClientSocket(socket, this.hints);
    const deadline = setTimeout(() => socket.destroy(), wireLimits.startupMilliseconds).unref();
    this.sockets.add(socket);
    socket.on('close', () => {
      clearTimeout(deadline);
      this.sockets.delete(socket);
    });
    try {
      const startup = await readStartup(client, this.credentials, this.hints);
      if (startup.kind === 'cancel') {
        const session = this.sessions.get(startup.processId);
        if (session?.secret === startup.secret) session.calls.cancel();
      } else if (!this.closing.signal.aborted) {
        clearTimeout(deadline);
        await this.serveSession(client, startup.settings);
      }
    } catch (error) {
      if (!(error instanceof Disconnected)) this.sendFatal(client, error);
    }
    client.end();
  }

  closeAll(): void {
    this.closing.abort();
    for (const socket of this.sockets) socket.destroy();
  }

  private async serveSession(client: ClientSocket, startup: ReadonlyMap<string, string>): Promise<void> {
    if (this.sessions.size >= wireLimits.connections) {
      throw fatalError(sqlState.tooManyConnections, 'sorry, too many clients already', this.hints.connections);
    }
    const processId = ++this.lastProcessId;
    const secret = randomInt(2 ** 31);
    const { user, database } = this.credentials;
    const calls = new HostCalls(this.host.connect(), this.closing.signal, { user, database, processId });
    this.sessions.set(processId, { secret, calls });
    try {
      client.send(authenticationOk);
      const settings = new SessionSettings(calls, startup, user, this.hints);
      await settings.start();
      for (const [name, value] of await settings.takeChanges()) client.send(parameterStatus(name, value));
      client.send(backendKeyData(processId, secret));
      await runMessageLoop(client, new WireSession(calls, this.hints, settings));
    } finally {
      this.sessions.delete(processId);
      calls.close();
    }
  }

  private sendFatal(client: ClientSocket, error: unknown): void {
    if (!(error instanceof WireError)) this.unexpectedErrors.push(error);
    const { failure, hint } =
      error instanceof WireError ? error : fatalError(sqlState.internalError, `inbox-sim failed: ${error}`);
    client.send(errorResponse(new WireError(failure, 'FATAL', hint)));
    client.flush();
  }
}
