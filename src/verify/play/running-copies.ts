// Starting a JVM takes longer than a whole schedule, so a copy that has passed one schedule is reused for the next.

import type { KeptRows } from '../database/kept-rows.js';
import { Harness } from '../harness/harness.js';
import type { SharedResources } from '../harness/servers.js';
import type { Reference } from '../reference.js';
import type { VerifyOptions } from '../result.js';
import { hasOnlyOurState } from '../service-file/outside-state.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';
import type { Turn } from '../turns.js';
import { Goal, NeedsFreshStart, succeeded } from './goal.js';
import { startLikeCleanRun } from './without-fault.js';

interface Running {
  readonly harness: Harness;
  /** The rows of the tables before the copy's first input. */
  readonly rows: readonly KeptRows[];
  readonly hadCommitted: (group: string, topic: string) => boolean;
}

/** How a schedule uses a copy that is in the start state of the clean run. */
export interface Use<Result> {
  play(harness: Harness, start: State): Promise<Result>;
  /** Only a plain pass counts from a reused copy, and a copy is kept only after a plain pass. */
  isPlainPass(result: Result): boolean;
}

/** Reuse stops when the failed reuses exceed the successful ones by more than this. */
const mostMisses = 6;

/**
 * A reused copy has higher sequence values and offsets, so the shifted clean run must have matched the first one. A
 * service with state outside our servers cannot be reset, and a replication slot would publish the restored rows.
 */
export function mayReuse(
  { resources, plays, mayShift, subscriptions }: Reference,
  reuse: VerifyOptions['reuse'],
): boolean {
  const isSlow = plays.every(({ startMilliseconds }) => startMilliseconds >= timing.slowStart);
  const isWanted = reuse === undefined ? isSlow : reuse;
  const canRewind = hasOnlyOurState(resources.service) && subscriptions.slots.length === 0;
  return isWanted && mayShift && canRewind && resources.realKafka === null;
}

/** Hands out copies of the service: one that runs already if there is one, and else a fresh one. */
export class RunningCopies {
  /** How many plays have passed on a reused copy. */
  reuses = 0;
  #misses = 0;
  readonly #idle: Running[] = [];
  /**
   * Whether a reused copy handles all inputs again as in the clean run. A service that remembers them in memory would
   * skip them.
   */
  #forgets: Promise<boolean> | null = null;

  constructor(
    readonly reference: Reference,
    private keeps: boolean,
  ) {}

  /**
   * With `fresh`, starts a new copy. If `fresh` is not the run's own resources, the copy can be aborted separately, and
   * is not kept.
   */
  async use<Result>(turn: Turn, use: Use<Result>, fresh: SharedResources | null): Promise<Result> {
    const running = fresh ? undefined : this.#idle.shift();
    const result = running && (await this.#again(running, turn, use));
    if (result) return result.value;
    // Fixed ports leave room for only one copy.
    if (turn.isSole) await this.close();
    const { resources, judge, subscriptions } = this.reference;
    const harness = new Harness(fresh ?? resources, judge, subscriptions);
    let kept: Running | null = null;
    try {
      return await harness.run(async () => {
        await harness.open();
        const start = await startLikeCleanRun(harness, this.reference, turn);
        const made = this.keeps && harness.resources === resources ? await runningOf(harness) : null;
        const value = await use.play(harness, start);
        if (use.isPlainPass(value)) kept = made;
        return value;
      });
    } finally {
      await (kept ? this.#keep(kept) : harness.close());
    }
  }

  /** For a control run: it starts a fresh copy, and does not keep it. */
  useOnce<Result>(turn: Turn, play: Use<Result>['play']): Promise<Result> {
    return this.use(turn, { play, isPlainPass: () => false }, this.reference.resources);
  }

  async close(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map(({ harness }) => harness.close()));
  }

  async #keep(running: Running): Promise<void> {
    if (this.keeps && !running.harness.resources.signal.aborted) this.#idle.push(running);
    else await running.harness.close();
  }

  /** Plays on a reused copy. Null unless that gives a plain pass: a real problem will show again on a fresh copy. */
  async #again<Result>(running: Running, turn: Turn, use: Use<Result>): Promise<{ value: Result } | null> {
    await turn.starting(async () => {});
    this.#forgets ??= this.#rehearse(running).catch(() => false);
    const play = async () => ({ value: await use.play(running.harness, await this.#rewind(running)) });
    const result = (await this.#forgets) ? await play().catch(() => null) : null;
    if (result && use.isPlainPass(result.value)) {
      this.reuses++;
      await this.#keep(running);
      return result;
    }
    if (!(await this.#forgets) || ++this.#misses > mostMisses + this.reuses) this.keeps = false;
    await Promise.all([running.harness.close(), this.keeps || this.close()]);
    return null;
  }

  async #rehearse(running: Running): Promise<boolean> {
    const { harness } = running;
    await this.#rewind(running);
    for (const input of harness.service.input.keys()) {
      const goal = new Goal(harness, this.reference, input);
      if (!succeeded(await harness.feed(input), goal)) return false;
      await goal.reach(input === harness.service.input.length - 1 ? this.reference.quietTime : 0);
    }
    return true;
  }

  /**
   * Resets the copy to its start state. A group that began without a committed offset loses its offsets, so that a kill
   * still shows where it starts reading.
   * @throws NeedsFreshStart
   */
  async #rewind({ harness, rows, hadCommitted }: Running): Promise<State> {
    const { journal, servers } = harness;
    const start = new Goal(harness, this.reference, -1);
    harness.isReused = true;
    if (harness.second) await harness.stopSecondCopy();
    await harness.waitWhile(async () => (await harness.notReady()) !== null, start.stall);
    const isPending = journal.kafka.hasOpenTransaction || journal.kafka.lags().some(({ isFetched }) => !isFetched);
    if (isPending || (await servers.database?.restoreRows(rows)) === false) throw new NeedsFreshStart();
    servers.forget(hadCommitted);
    journal.clear();
    harness.client.forget();
    await start.reach(0);
    return harness.state();
  }
}

async function runningOf(harness: Harness): Promise<Running | null> {
  const { kafka } = harness.journal;
  const rows = harness.servers.database ? await harness.servers.database.keepRows() : [];
  const committed = kafka.readers().filter(({ group, topic }) => kafka.hasCommitted(group, topic));
  const hadCommitted = (group: string, topic: string) =>
    committed.some((each) => each.group === group && each.topic === topic);
  return rows && { harness, rows, hadCommitted };
}
