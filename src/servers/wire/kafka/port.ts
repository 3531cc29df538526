import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { ArmedFaults } from '../armed-faults.ts';
import { listenOnLoopback } from '../own-listeners.ts';
import { ByteBudget } from './byte-budget.ts';
import { ClientConnection, type ConnectionHost } from './client-connection.ts';
import { type Address, type CleanupResult, type Cluster, ConnectionLost } from './cluster.ts';
import { type KafkaFaults, matchesRule } from './faults/fault-rule.ts';
import type { PortEvent } from './port-event.ts';
import { type PortLimits, portLimits } from './port-limits.ts';
import { type Credentials, defaultCredentials } from './sasl/credentials.ts';

/** Authentication is optional, so the port never listens on another address. */
const loopback = '127.0.0.1';

export interface PortOptions {
  /** Pass 0 to pick a free port. */
  readonly port: number;
  readonly cluster: Cluster;
  onEvent(event: PortEvent): void;
  /** Sees each request for the cluster before any fault does. */
  readonly onRequest?: ConnectionHost['onRequest'];
  /** What a SCRAM client must log in with. */
  readonly credentials?: Credentials | undefined;
  readonly limits?: Partial<PortLimits>;
}

export interface KafkaPort {
  readonly address: Address;
  readonly faults: KafkaFaults;
  /** Simulates a broker restart: closes all existing and new connections until the returned function is called. */
  startOutage(): () => void;
  /** Closes the listeners immediately, and then the cluster. */
  close(): Promise<CleanupResult | null>;
}

/**
 * Serves a cluster over the Kafka protocol.
 * @throws Node's error if it cannot listen. The cluster is left open in that case.
 */
export async function openKafkaPort(options: PortOptions): Promise<KafkaPort> {
  const { port, cluster, onEvent, onRequest, limits: limitOverrides, credentials = defaultCredentials } = options;
  const limits = { ...portLimits, ...limitOverrides };
  const servers: Server[] = [];
  const connections = new Set<ClientConnection>();
  const brokerListeners = new Map<number, Promise<Address>>();
  let isInOutage = false;
  let closing: Promise<CleanupResult | null> | null = null;

  function accept(socket: Socket, nodeId: number | null): void {
    if (isInOutage) return void socket.destroy();
    if (connections.size >= limits.connections) {
      socket.destroy();
      onEvent({ kind: 'refused', clientId: null, rejection: { reason: 'limit', limit: 'connections' } });
      return;
    }
    const connection = new ClientConnection(socket, nodeId, host);
    connections.add(connection);
    void connection.serve().finally(() => connections.delete(connection));
  }

  async function listen(requestedPort: number, nodeId: number | null): Promise<Address> {
    if (closing) throw new ConnectionLost();
    const server = createServer({ noDelay: true }, (socket) => accept(socket, nodeId));
    servers.push(server);
    await listenOnLoopback(server, requestedPort);
    if (closing) server.close();
    // The OS ran out of sockets.
    server.on('error', () =>
      onEvent({ kind: 'refused', clientId: null, rejection: { reason: 'limit', limit: 'connections' } }),
    );
    return { host: loopback, port: (server.address() as AddressInfo | null)?.port ?? requestedPort };
  }

  function listenerFor(nodeId: number): Promise<Address> {
    const listener = brokerListeners.get(nodeId) ?? listen(0, nodeId);
    brokerListeners.set(nodeId, listener);
    return listener;
  }

  const address = await listen(port, null);
  const faults = new ArmedFaults(matchesRule);
  const budget = new ByteBudget(limits.bufferedBytes);
  const host: ConnectionHost = {
    address,
    limits,
    listenerFor,
    report: onEvent,
    cluster,
    faults,
    budget,
    onRequest,
    credentials,
  };
  cluster.attach(host);

  function close(): Promise<CleanupResult | null> {
    for (const server of servers) server.close();
    for (const connection of connections) connection.abort();
    faults.drop();
    return cluster.close();
  }

  function startOutage(): () => void {
    isInOutage = true;
    for (const connection of connections) connection.abort();
    return () => {
      isInOutage = false;
    };
  }

  return { address, faults, startOutage, close: () => (closing ??= close()) };
}
