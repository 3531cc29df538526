import { earliest, type Instant } from '../../common/base/time.ts';
import type { Broker } from './broker/broker.ts';
import type { BackgroundClient, ClientNetwork } from './client/broker-link.ts';
import type { Api, Request, Respond } from './protocol/api.ts';

/** Connects the simulated clients to the broker, and fires the timers of both sides on the virtual clock. */
export class Network implements ClientNetwork {
  readonly broker: Broker;
  readonly #clients = new Set<BackgroundClient>();
  #now: Instant;

  constructor(broker: Broker, now: Instant = 0) {
    this.broker = broker;
    this.#now = now;
  }

  get now(): Instant {
    return this.#now;
  }

  get isBrokerDown(): boolean {
    return this.broker.outages.isDown;
  }

  handle<A extends Api>(request: Request<A>, respond: Respond<A>): void {
    this.broker.handle(request, respond);
  }

  attach(client: BackgroundClient): void {
    this.#clients.add(client);
  }

  detach(client: BackgroundClient): void {
    this.#clients.delete(client);
  }

  /** When the next timer of the broker or a client fires; null if none fires by `limit`. */
  nextInstant(limit: Instant): Instant | null {
    const first = earliest([this.broker.nextInstant(), ...[...this.#clients].map((client) => client.nextInstant())]);
    return first !== null && first <= limit ? first : null;
  }

  /** Advances the time to `now` and fires each timer on the way when it is due. */
  tick(now: Instant): void {
    for (let dueAt = this.nextInstant(now); dueAt !== null; dueAt = this.nextInstant(now)) {
      const tickAt = Math.max(dueAt, this.#now);
      for (const client of [...this.#clients]) client.tick(tickAt);
      this.broker.tick(tickAt);
      this.#now = tickAt;
    }
    if (now <= this.#now) return;
    // Nothing is due, but the periodic checks up to now must count as done.
    this.broker.tick(now);
    this.#now = now;
  }
}
