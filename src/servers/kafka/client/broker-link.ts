import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Api, Body, Endpoint, Reply, Respond } from '../protocol/api.ts';

/** A client with a background thread. */
export interface BackgroundClient {
  /** When the client next needs a tick; null if it has no timer running. */
  nextInstant(): Instant | null;
  tick(now: Instant): void;
}

/** A simulated client's view of its environment: the broker's `handle` method and the virtual clock. */
export interface ClientNetwork extends Endpoint {
  /** The time of the latest tick. */
  readonly now: Instant;
  readonly isBrokerDown: boolean;
  /** Starts ticking the client's background thread. */
  attach(client: BackgroundClient): void;
  detach(client: BackgroundClient): void;
}

/**
 * A simulated client's connection. Its requests ignore outages, so that lookups keep working. The engine holds back the
 * application's calls, and a consumer checks `isBrokerDown` before it changes its group or its offsets.
 */
export class BrokerLink {
  readonly network: ClientNetwork;
  readonly clientId: string;

  constructor(network: ClientNetwork, clientId: string) {
    this.network = network;
    this.clientId = clientId;
  }

  send<A extends Api>(api: A, body: Body<A>, now: Instant, respond: Respond<A>): void {
    this.network.handle({ api, clientId: this.clientId, now, ignoresOutage: true, body }, respond);
  }

  /** Sends a request that the broker answers immediately, and returns the reply. */
  request<A extends Api>(api: A, body: Body<A>, now: Instant = this.network.now): Reply<A> {
    let answer: Reply<A> | null = null;
    this.send(api, body, now, (reply) => {
      answer = reply;
    });
    return assertDefined<Reply<A>>(answer, api);
  }
}

/** Returns the single entry of a reply. Simulated clients request one topic and partition at a time. */
export function singleEntry<Entry>(entries: readonly Entry[]): Entry {
  return assertDefined(entries[0], 'entry of a reply');
}
