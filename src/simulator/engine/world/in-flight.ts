import type { Instant } from '../../../common/base/time.ts';
import type { Arrival } from '../../../common/model/fault.ts';

interface Message {
  readonly sender: string;
  readonly arrival: Arrival;
  /** The time of arrival; null if it arrives at a labeled step or at the end of the run. */
  readonly instant: Instant | null;
  readonly arrive: () => Promise<void>;
  /** Present if the sender does not wait for the message, so that its own state does not imply the content. */
  readonly content: unknown;
}

/** Delayed requests, late replies and connection losses that the server has yet to notice, in order of sending. */
export class InFlightMessages {
  readonly afterArrival: () => Promise<void>;
  #messages: Message[] = [];

  constructor(afterArrival: () => Promise<void>) {
    this.afterArrival = afterArrival;
  }

  add(sender: string, arrival: Arrival, now: Instant, arrive: () => Promise<void>, content?: unknown): void {
    const instant = arrival.at === 'after' ? now + arrival.milliseconds : null;
    this.#messages.push({ sender, arrival, instant, arrive, content });
  }

  get size(): number {
    return this.#messages.length;
  }

  async deliverAtStep(label: string | null): Promise<void> {
    if (label !== null) await this.#deliver(({ arrival }) => arrival.at === 'step' && arrival.label === label);
  }

  /** The time of the next arrival; null if there is none by `limit`. */
  nextInstant(limit: Instant): Instant | null {
    const instants = this.#messages.flatMap(({ instant }) => (instant !== null && instant <= limit ? [instant] : []));
    return instants.length > 0 ? Math.min(...instants) : null;
  }

  async deliverDue(instant: Instant): Promise<void> {
    await this.#deliver((message) => message.instant !== null && message.instant <= instant);
  }

  /** The sender of each message, oldest first. */
  get senders(): readonly string[] {
    return this.#messages.map(({ sender }) => sender);
  }

  /** What the senders do not know of the messages, as plain data. */
  get fingerprint(): unknown {
    return this.#messages.flatMap(({ content }) => content ?? []);
  }

  /** Delivers the oldest message of `sender`. */
  async deliverNextFrom(sender: string): Promise<void> {
    const first = this.#messages.find((message) => message.sender === sender);
    await this.#deliver((message) => message === first);
  }

  /** Delivers all messages, including those sent in the meantime. */
  async deliverAll(): Promise<void> {
    while (this.#messages.length > 0) await this.#deliver(() => true);
  }

  async #deliver(isDue: (message: Message) => boolean): Promise<void> {
    const due = this.#messages.filter(isDue);
    this.#messages = this.#messages.filter((message) => !due.includes(message));
    for (const message of due) {
      await message.arrive();
      await this.afterArrival();
    }
  }
}
