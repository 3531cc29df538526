import { hasPhrase } from '../../servers/postgres/sql/phrases.ts';
import type { Baseline } from '../baseline/baseline.ts';
import { Gate } from '../harness/gate.ts';
import type { Harness } from '../harness/harness.ts';
import { normalizeStatement, qualifiedText, referencedTables } from '../model/statement.ts';
import { timing } from '../model/timing.ts';
import { findDeferredWork } from '../plan/deferred-work.ts';
import { trackSideEffects } from './faults/while-held.ts';
import type { WaitLimits } from './wait-limits.ts';
import { awaitQuiet } from './waits.ts';

/** Blocks the service's fetches and its reads of an outbox or a job table, so that records and rows pile up. */
export class Backlog {
  readonly harness: Harness;
  readonly baseline: Baseline;
  readonly limits: WaitLimits;
  readonly #outboxGate = new Gate();
  readonly #hasOutbox: boolean;
  #isReleased = false;

  constructor(harness: Harness, baseline: Baseline, limits: WaitLimits) {
    this.harness = harness;
    this.baseline = baseline;
    this.limits = limits;
    const outboxes = baseline.checker.roles.tablesWithRole('outbox');
    const hasSlot = baseline.subscriptions.slots.length > 0;
    this.#hasOutbox = outboxes.length > 0 || hasSlot;
    const jobTables = this.#hasOutbox ? [] : findDeferredWork(baseline).queues;
    const requestShapes = findRequestShapes(baseline);
    harness.servers.watchers.push({
      statement: async (statement) => {
        const { text, verb, kind } = statement;
        // With a replication slot, a request may delete the outbox row that it just inserted.
        const isEnqueue = verb === 'INSERT' || kind === 'other' || (hasSlot && verb === 'DELETE');
        const readsOutbox = !isEnqueue && referencedTables(qualifiedText(statement), outboxes).length > 0;
        const takesJob =
          !isEnqueue &&
          referencedTables(qualifiedText(statement), jobTables).length > 0 &&
          !requestShapes.has(normalizeStatement(statement));
        if (readsOutbox || takesJob || hasPhrase(text, 'pg_logical_slot_*')) await this.#outboxGate.pass();
        return null;
      },
      change: () => this.#outboxGate.pass(),
    });
    harness.servers.gates.push(this.#outboxGate);
  }

  /** Sends the inputs through `sendInput`, and then releases the backlog. */
  async build(inputs: readonly number[], workload: (input: number) => Promise<unknown>): Promise<void> {
    const { harness } = this;
    const { journal, servers, service } = harness;
    const areRecords = service.input[inputs[0] ?? 0]?.kind === 'send';
    servers.fetchGate.close();
    if (this.#hasOutbox || !areRecords) this.#outboxGate.close();
    journal.add({ kind: 'backlog', what: 'grows' });
    // Wait until the fetches that are already past the gate have returned empty.
    await harness.pause(2 * timing.fetchWait);
    journal.observations.backlog = 'built';
    for (const input of inputs) await (areRecords ? workload(input) : this.#awaitResponse(workload(input)));
    if (!this.#isReleased) journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isReleased = true;
    const firstGate = areRecords ? servers.fetchGate : this.#outboxGate;
    firstGate.open();
    journal.markActive();
    const hasSecondStage = areRecords ? this.#hasOutbox : this.baseline.subscriptions.topics.length > 0;
    if (hasSecondStage) await this.#awaitFirstStage();
    this.release();
    journal.markActive();
  }

  /** Releases the backlog if a request hangs: it may need the outbox, the consumer, or the blocked relay's connection. */
  async #awaitResponse(response: Promise<unknown>): Promise<void> {
    const { harness, limits } = this;
    let isPending = true;
    const releaseIfBlocked = async () => {
      const timeout = Math.min(timing.gate + limits.processingTime, timing.requestHold);
      if ((await harness.waitWhile(() => isPending && !this.#isReleased, timeout)) === 'event') return;
      this.release();
      const waitResult = await harness.waitWhile(() => isPending, limits.processingTime);
      harness.journal.observations.backlog = waitResult === 'event' ? 'synchronous' : 'timeout';
    };
    await Promise.all([response.finally(() => (isPending = false)), releaseIfBlocked()]);
  }

  /** Lets the output of the released stage pile up at the other gate. That gate may block the stage itself. */
  async #awaitFirstStage(): Promise<void> {
    const { harness, baseline, limits } = this;
    const listSideEffects = trackSideEffects(this);
    const hasNotStarted = () =>
      listSideEffects().length === 0 && harness.journal.timeline.every(({ kind }) => kind !== 'fault');
    await harness.waitWhile(hasNotStarted, limits.processingTime);
    await awaitQuiet(harness, baseline.quietTime, timing.gate);
  }

  /** Opens all gates. Call it before a restart, so that no gate blocks the start. */
  release(): void {
    if (!this.#isReleased) this.harness.journal.add({ kind: 'backlog', what: 'is-free' });
    this.#isReleased = true;
    for (const gate of [this.harness.servers.fetchGate, this.#outboxGate]) gate.open();
  }
}

/** Returns the statements with which a request stores its job: those before its first side effect, except polls. */
function findRequestShapes({ runs: [{ checkpoints }] }: Baseline): Set<string> {
  const [idleCheckpoint, ...inputs] = checkpoints;
  const pollShapes = new Set(idleCheckpoint?.statements.map(({ shape }) => shape));
  const leadingStatements = inputs.flatMap(({ statements }) =>
    statements.filter(({ sideEffectsBefore }) => sideEffectsBefore === 0),
  );
  return new Set(leadingStatements.map(({ shape }) => shape).filter((shape) => !pollShapes.has(shape)));
}
