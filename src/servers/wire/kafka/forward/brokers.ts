import type { Address, Cluster } from '../cluster.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../codec/messages.ts';
import { addressText, BrokerSocket, SocketFailure } from './broker-socket.ts';
import { forwardLimits } from './forward-limits.ts';

/** The API versions supported by the requests that the port itself sends. */
export const internalVersions = {
  ApiVersions: { min: 0, max: 3 },
  InitProducerId: { min: 0, max: 4 },
  SaslHandshake: { min: 1, max: 1 },
  Metadata: { min: 12, max: 13 },
  CreateTopics: { min: 7, max: 7 },
  DeleteTopics: { min: 6, max: 6 },
  FindCoordinator: { min: 1, max: 3 },
  ListGroups: { min: 0, max: 5 },
  DescribeGroups: { min: 4, max: 5 },
  OffsetFetch: { min: 2, max: 7 },
  LeaveGroup: { min: 3, max: 5 },
  DeleteGroups: { min: 0, max: 2 },
} as const;

export type InternalApi = keyof typeof internalVersions;

const maxPort = 65_535;

/** The brokers of a real cluster: their addresses, and all connections to them. */
export class Brokers {
  versions: Cluster['versions'] = new Map();
  onUnreachable: (failure: SocketFailure) => void = () => {};
  readonly #addresses = new Map<number, Address>();
  readonly #internalSockets = new Map<string, BrokerSocket>();
  readonly #clients = new Set<BrokerSocket>();
  #lastResponder: Address;
  #controllerId = -1;
  #allowedConnections: 'all' | 'internal-only' | 'nothing' = 'all';

  constructor(bootstrap: Address) {
    this.#lastResponder = bootstrap;
  }

  get addresses(): readonly Address[] {
    return [...this.#addresses.values()];
  }

  /** Before KRaft, only the controller creates and deletes topics. */
  get controller(): Address {
    return this.addressOf(this.#controllerId);
  }

  /** Returns a broker's address. For null, returns the broker that responded most recently. */
  addressOf(nodeId: number | null): Address {
    return this.#addresses.get(nodeId ?? -1) ?? this.#lastResponder;
  }

  remember({ nodeId, host, port }: Address & { readonly nodeId: number }): void {
    if (nodeId >= 0 && port > 0 && port <= maxPort) this.#addresses.set(nodeId, { host, port });
  }

  supportsVersion(api: ApiName, version: number): boolean {
    const range = this.versions.get(api);
    return range !== undefined && range.min <= version && version <= range.max;
  }

  /** Opens a connection for one client's requests. */
  connect(nodeId: number | null, onEnd: () => void): BrokerSocket {
    const socket = this.#open(this.addressOf(nodeId), this.#allowedConnections === 'all', () => {
      this.#clients.delete(socket);
      onEnd();
    });
    this.#clients.add(socket);
    return socket;
  }

  /** Sends a request on behalf of the port itself. */
  async request<A extends InternalApi>(address: Address, api: A, body: Draft<RequestBody<A>>): Promise<ReplyBody<A>> {
    const key = addressText(address);
    const socket =
      this.#internalSockets.get(key) ??
      this.#open(address, this.#allowedConnections !== 'nothing', () => this.#internalSockets.delete(key));
    this.#internalSockets.set(key, socket);
    const newestBrokerVersion = this.versions.get(api)?.max ?? internalVersions[api].min;
    const version = Math.min(internalVersions[api].max, newestBrokerVersion);
    return socket.send<A>({ api, version, clientId: 'inbox-sim', body }, forwardLimits.answerMilliseconds);
  }

  /** Tries each broker in turn, so the request must be read-only. */
  async requestFromAny<A extends InternalApi>(api: A, body: Draft<RequestBody<A>>): Promise<ReplyBody<A>> {
    const first = this.#lastResponder;
    let failure: unknown;
    const others = this.addresses.filter((candidate) => addressText(candidate) !== addressText(first));
    for (const address of [first, ...others]) {
      try {
        const reply = await this.request(address, api, body);
        this.#lastResponder = address;
        return reply;
      } catch (error) {
        if (!(error instanceof SocketFailure)) throw error;
        failure = error;
      }
    }
    throw failure;
  }

  /** Fetches topic metadata without auto-creating topics. Pass null for all topics. */
  async metadata(topics: Draft<RequestBody<'Metadata'>['topics']>): Promise<ReplyBody<'Metadata'>> {
    const reply = await this.requestFromAny('Metadata', { topics, allowAutoTopicCreation: false });
    for (const broker of reply.brokers) this.remember(broker);
    this.#controllerId = reply.controllerId;
    return reply;
  }

  closeClients(): void {
    this.#allowedConnections = 'internal-only';
    for (const socket of this.#clients) socket.close();
  }

  close(): void {
    this.closeClients();
    this.#allowedConnections = 'nothing';
    for (const socket of this.#internalSockets.values()) socket.close();
  }

  #open(address: Address, isAllowed: boolean, onEnd: () => void): BrokerSocket {
    if (!isAllowed) throw new SocketFailure('dropped', address, 'the port is closed');
    return new BrokerSocket(address, (failure) => {
      onEnd();
      if (failure.kind === 'unreachable' || failure.kind === 'not-kafka') this.onUnreachable(failure);
    });
  }
}
