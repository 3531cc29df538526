import type { BrokerChange } from '../../scenario/steps/world/broker.js';

/** The outages and rejections that `broker` steps have set up. The log itself is in src/kafka. */
export class Broker {
  #down = false;
  /** Error codes by event or by topic. */
  readonly #refusals = new Map<string, string>();

  get down(): boolean {
    return this.#down;
  }

  change(change: BrokerChange & { readonly kind: 'down' | 'up' | 'refuse' | 'accept' }): void {
    switch (change.kind) {
      case 'down':
      case 'up':
        this.#down = change.kind === 'down';
        break;
      case 'refuse':
        this.#refusals.set(refusalKey(change), change.error);
        break;
      case 'accept':
        this.#refusals.delete(refusalKey(change));
        break;
    }
  }

  /** The error code for a record; null if the broker accepts it. */
  refusalOf(topic: string, event: string | null): string | null {
    const ofEvent = event === null ? undefined : this.#refusals.get(refusalKey({ event, topic: null }));
    return ofEvent ?? this.#refusals.get(refusalKey({ event: null, topic })) ?? null;
  }
}

function refusalKey({ event, topic }: { readonly event: string | null; readonly topic: string | null }): string {
  return JSON.stringify([event, topic]);
}
