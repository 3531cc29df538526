import { Gate } from '../bed/gate.js';
import type { TestBed } from '../bed/test-bed.js';
import type { Reference } from '../reference.js';
import { tablesNamed } from '../statement.js';
import { timing } from '../timing.js';

/** Keeps the service from fetching, and from reading its outbox, so that work piles up before both. */
export class Backlog {
  readonly #outbox = new Gate();
  readonly #hasOutbox: boolean;
  #isFree = false;

  constructor(
    readonly bed: TestBed,
    readonly reference: Reference,
  ) {
    const outboxes = reference.judge.roles.tablesOf('outbox');
    this.#hasOutbox = outboxes.length > 0;
    bed.servers.watchers.push({
      statement: async ({ text, verb, kind }) => {
        const adds = verb === 'INSERT' || kind === 'other';
        if (!adds && tablesNamed(text, outboxes).length > 0) await this.#outbox.pass();
        return null;
      },
    });
    bed.servers.gates.push(this.#outbox);
  }

  /** Feeds the inputs through `feed`, and lets the service at them. */
  async build(inputs: readonly number[], feed: (input: number) => Promise<unknown>): Promise<void> {
    const { bed } = this;
    const { journal, servers, service } = bed;
    for (const gate of [servers.fetches, this.#outbox]) gate.close();
    journal.add({ kind: 'backlog', what: 'grows' });
    // The fetches that have passed already come back empty.
    await bed.pause(2 * timing.fetchWait);
    for (const input of inputs) {
      let isIn = false;
      const fed = feed(input).finally(() => (isIn = true));
      // A request may need the outbox or the consumer itself, or the connection of the relay that waits.
      const impatience = bed.waitWhile(() => !isIn, timing.gate).then(() => isIn || this.free());
      await Promise.all([fed, impatience]);
    }
    const areRecords = service.input[inputs[0] ?? 0]?.kind === 'send';
    if (!this.#isFree) journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isFree = true;
    (areRecords ? servers.fetches : this.#outbox).open();
    journal.active();
    if (areRecords ? this.#hasOutbox : this.reference.habits.topics.length > 0)
      await bed.waitWhile(async () => (await bed.state()) && journal.idleFor < this.reference.pace, timing.gate);
    this.free();
    journal.active();
  }

  /** A service that starts again must not meet a gate. */
  free(): void {
    if (!this.#isFree) this.bed.journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isFree = true;
    for (const gate of [this.bed.servers.fetches, this.#outbox]) gate.open();
  }
}
