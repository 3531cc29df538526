import type { Baseline } from '../baseline/baseline.js';
import { Gate } from '../harness/gate.js';
import type { Harness } from '../harness/harness.js';
import { qualifiedText, referencedTables } from '../model/statement.js';
import { timing } from '../model/timing.js';

/** Blocks the service's fetches and its reads of the outbox, so that records and outbox rows pile up. */
export class Backlog {
  readonly #outbox = new Gate();
  readonly #hasOutbox: boolean;
  #isReleased = false;

  constructor(
    readonly harness: Harness,
    readonly baseline: Baseline,
  ) {
    const outboxes = baseline.checker.roles.tablesWithRole('outbox');
    const hasSlot = baseline.subscriptions.slots.length > 0;
    this.#hasOutbox = outboxes.length > 0 || hasSlot;
    harness.servers.watchers.push({
      statement: async (statement) => {
        const { text, verb, kind } = statement;
        // With a replication slot, a request may delete the outbox row that it just inserted.
        const adds = verb === 'INSERT' || kind === 'other' || (hasSlot && verb === 'DELETE');
        const reads = !adds && referencedTables(qualifiedText(statement), outboxes).length > 0;
        if (reads || /\bpg_logical_slot_/i.test(text)) await this.#outbox.pass();
        return null;
      },
      change: () => this.#outbox.pass(),
    });
    harness.servers.gates.push(this.#outbox);
  }

  /** Feeds the inputs through `feed`, and then releases the backlog. */
  async build(inputs: readonly number[], feed: (input: number) => Promise<unknown>): Promise<void> {
    const { harness } = this;
    const { journal, servers, service } = harness;
    for (const gate of [servers.fetches, this.#outbox]) gate.close();
    journal.add({ kind: 'backlog', what: 'grows' });
    // Wait until the fetches that are already past the gate have returned empty.
    await harness.pause(2 * timing.fetchWait);
    for (const input of inputs) {
      let isFed = false;
      const fed = feed(input).finally(() => (isFed = true));
      // Release the backlog if a request hangs: it may need the outbox, the consumer, or the connection of the blocked
      // relay.
      const watchdog = harness.waitWhile(() => !isFed, timing.gate).then(() => isFed || this.release());
      await Promise.all([fed, watchdog]);
    }
    const areRecords = service.input[inputs[0] ?? 0]?.kind === 'send';
    if (!this.#isReleased) journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isReleased = true;
    (areRecords ? servers.fetches : this.#outbox).open();
    journal.markActive();
    if (areRecords ? this.#hasOutbox : this.baseline.subscriptions.topics.length > 0)
      await harness.waitWhile(
        async () => (await harness.state()) && journal.idleFor < this.baseline.quietTime,
        timing.gate,
      );
    this.release();
    journal.markActive();
  }

  /** Opens all gates. Call it before a restart, so that no gate blocks the start. */
  release(): void {
    if (!this.#isReleased) this.harness.journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isReleased = true;
    for (const gate of [this.harness.servers.fetches, this.#outbox]) gate.open();
  }
}
