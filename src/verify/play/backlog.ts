import { Gate } from '../harness/gate.js';
import type { Harness } from '../harness/harness.js';
import type { Reference } from '../reference.js';
import { tablesNamed, textOf } from '../statement.js';
import { timing } from '../timing.js';

/** Keeps the service from fetching, and from reading its outbox, so that work piles up before both. */
export class Backlog {
  readonly #outbox = new Gate();
  readonly #hasOutbox: boolean;
  #isFree = false;

  constructor(
    readonly harness: Harness,
    readonly reference: Reference,
  ) {
    const outboxes = reference.judge.roles.tablesOf('outbox');
    this.#hasOutbox = outboxes.length > 0;
    harness.servers.watchers.push({
      statement: async (statement) => {
        const adds = statement.verb === 'INSERT' || statement.kind === 'other';
        if (!adds && tablesNamed(textOf(statement), outboxes).length > 0) await this.#outbox.pass();
        return null;
      },
    });
    harness.servers.gates.push(this.#outbox);
  }

  /** Feeds the inputs through `feed`, and lets the service at them. */
  async build(inputs: readonly number[], feed: (input: number) => Promise<unknown>): Promise<void> {
    const { harness } = this;
    const { journal, servers, service } = harness;
    for (const gate of [servers.fetches, this.#outbox]) gate.close();
    journal.add({ kind: 'backlog', what: 'grows' });
    // The fetches that have passed already come back empty.
    await harness.pause(2 * timing.fetchWait);
    for (const input of inputs) {
      let isIn = false;
      const fed = feed(input).finally(() => (isIn = true));
      // A request may need the outbox or the consumer itself, or the connection of the relay that waits.
      const impatience = harness.waitWhile(() => !isIn, timing.gate).then(() => isIn || this.free());
      await Promise.all([fed, impatience]);
    }
    const areRecords = service.input[inputs[0] ?? 0]?.kind === 'send';
    if (!this.#isFree) journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isFree = true;
    (areRecords ? servers.fetches : this.#outbox).open();
    journal.active();
    if (areRecords ? this.#hasOutbox : this.reference.subscriptions.topics.length > 0)
      await harness.waitWhile(
        async () => (await harness.state()) && journal.idleFor < this.reference.quietTime,
        timing.gate,
      );
    this.free();
    journal.active();
  }

  /** A service that starts again must not meet a gate. */
  free(): void {
    if (!this.#isFree) this.harness.journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isFree = true;
    for (const gate of [this.harness.servers.fetches, this.#outbox]) gate.open();
  }
}
