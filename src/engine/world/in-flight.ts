import type { Instant } from '../../base/time.js';
import type { Arrival } from '../../model/fault.js';

interface Message {
  /** Whoever sent it. */
  readonly sender: string;
  readonly arrival: Arrival;
  /** When it arrives by the clock; null where it waits for a step. */
  readonly instant: Instant | null;
  readonly arrive: () => Promise<void>;
}

/** Requests and news that are still on their way, in the order in which they set out. */
export class InFlight {
  #messages: Message[] = [];

  add(sender: string, arrival: Arrival, now: Instant, arrive: () => Promise<void>): void {
    const instant = arrival.at === 'after' ? now + arrival.milliseconds : null;
    this.#messages.push({ sender, arrival, instant, arrive });
  }

  get size(): number {
    return this.#messages.length;
  }

  /** Lets arrive what waited for the step called `label`. */
  async arriveAtStep(label: string | null): Promise<void> {
    if (label !== null) await this.#deliver(({ arrival }) => arrival.at === 'step' && arrival.label === label);
  }

  /** The earliest instant up to `limit` at which something arrives; null when there is none. */
  nextInstant(limit: Instant): Instant | null {
    const instants = this.#messages.flatMap(({ instant }) => (instant !== null && instant <= limit ? [instant] : []));
    return instants.length > 0 ? Math.min(...instants) : null;
  }

  async arriveAt(instant: Instant): Promise<void> {
    await this.#deliver((message) => message.instant !== null && message.instant <= instant);
  }

  /** Whoever has something on its way, in the order in which it set out. */
  get senders(): readonly string[] {
    return this.#messages.map(({ sender }) => sender);
  }

  /** Lets arrive what `sender` has sent first of all that is still on its way. */
  async arriveFrom(sender: string): Promise<void> {
    const first = this.#messages.find((message) => message.sender === sender);
    await this.#deliver((message) => message === first);
  }

  /** Lets everything arrive. What sets out meanwhile arrives too. */
  async arriveAll(): Promise<void> {
    while (this.#messages.length > 0) await this.#deliver(() => true);
  }

  async #deliver(arrives: (message: Message) => boolean): Promise<void> {
    const now = this.#messages.filter(arrives);
    this.#messages = this.#messages.filter((message) => !now.includes(message));
    for (const message of now) await message.arrive();
  }
}
