import { type ClusterConnection, ConnectionLost, type PortHost } from '../cluster.ts';
import { errorReply } from '../codec/error-reply.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { ApiName, Draft, ReplyBody } from '../codec/messages.ts';
import { type ClusterApi, isClusterApi } from '../versions.ts';
import { adminRequests } from './admin-requests.ts';
import type { BrokerSocket } from './broker-socket.ts';
import type { ForwardingState, Handler, Handlers } from './exchange.ts';
import { forwardLimits } from './forward-limits.ts';
import { groupRequests } from './group-requests.ts';
import { recordRequests } from './record-requests.ts';
import { transactionRequests } from './transaction-requests.ts';

/** There is no default: a new API reaches a real cluster only when it has a handler that guards it. */
const handlers: Handlers<ClusterApi> = {
  ...recordRequests,
  ...adminRequests,
  ...groupRequests,
  ...transactionRequests,
};

/** Forwards one client connection over a dedicated connection to a real broker. */
export class ForwardedConnection implements ClusterConnection {
  readonly forwarding: ForwardingState;
  readonly host: PortHost;
  readonly nodeId: number | null;
  readonly disconnect: () => void;
  #socket: BrokerSocket | null = null;
  #inFlightApi: ApiName | null = null;
  #isClosed = false;

  constructor(forwarding: ForwardingState, host: PortHost, nodeId: number | null, disconnect: () => void) {
    this.forwarding = forwarding;
    this.host = host;
    this.nodeId = nodeId;
    this.disconnect = disconnect;
  }

  async send(request: WireRequest): Promise<Draft<ReplyBody<ApiName>>> {
    if (this.#isClosed) throw new ConnectionLost('the connection is closed');
    if (!isClusterApi(request.api)) return errorReply(request, 'UNSUPPORTED_VERSION');
    this.#inFlightApi = request.api;
    try {
      return await this.#handle(request as WireRequest<ClusterApi>);
    } finally {
      this.#inFlightApi = null;
      if (this.#isClosed) this.#socket?.close();
    }
  }

  #handle<A extends ClusterApi>(request: WireRequest<A>): Promise<Draft<ReplyBody<A>>> {
    const { api, clientId, body } = request;
    const handler: Handler<A> = handlers[api];
    return handler(request, {
      ...this.forwarding,
      host: this.host,
      refuse: (rejection) => this.host.report({ kind: 'refused', clientId, rejection }),
      send: async (changes, version = request.version) => {
        this.#socket ??= this.forwarding.brokers.connect(this.nodeId, () => this.#onClosed());
        const changedBody = { ...body, ...changes } as NonNullable<typeof changes>;
        return this.#socket.send<A>(
          { api, version, clientId, body: changedBody },
          replyTimeoutFor(request as WireRequest),
        );
      },
    });
  }

  #onClosed(): void {
    const isIdle = this.#inFlightApi === null && !this.#isClosed;
    if (isIdle) this.disconnect();
  }

  /** Gives an in-flight request time to finish, because its reply shows what the cluster did. */
  close(): void {
    this.#isClosed = true;
    if (this.#inFlightApi === null || this.#inFlightApi === 'Fetch') this.#socket?.close();
    else setTimeout(() => this.#socket?.close(), forwardLimits.answerMilliseconds).unref();
  }
}

const maxRebalanceMilliseconds = 60 * 60 * 1000;

/**
 * Returns the timeout for a request. SyncGroup can block for a whole rebalance, but does not carry the rebalance
 * timeout.
 */
function replyTimeoutFor({ api, body }: WireRequest): number {
  const margin = forwardLimits.clientAnswerMilliseconds;
  if (api === 'Fetch') return margin + Math.max(0, body.maxWaitMs);
  if (api === 'JoinGroup' || api === 'SyncGroup') return margin + maxRebalanceMilliseconds;
  return margin + ('timeoutMs' in body ? Math.max(0, body.timeoutMs) : 0);
}
