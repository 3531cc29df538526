// Starting a JVM takes longer than a whole schedule, so an instance that passed one schedule is reused for the next.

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
  /** The table contents before the instance's first input. */
  readonly rows: readonly KeptRows[];
  readonly hadCommitted: (group: string, topic: string) => boolean;
}

/** A task to run on an instance that is in the baseline's initial state. */
export interface Use<Result> {
  play(harness: Harness, start: State): Promise<Result>;
  /**
   * Whether the result is an unqualified pass. Only then is a reused instance's result trusted, or an instance kept for
   * reuse.
   */
  isPlainPass(result: Result): boolean;
}

/** Reuse stops when the failed reuses exceed the successful ones by more than this. */
const mostMisses = 6;

/**
 * Whether instances may be reused. A reused instance has higher sequence values and offsets, so the shifted baseline
 * run must have matched the first. External state cannot be reset, and a replication slot would publish the restored
 * rows.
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

/** Provides service instances, reusing an idle one if possible and otherwise starting a new one. */
export class RunningCopies {
  /** How many runs passed on a reused instance. */
  reuses = 0;
  #misses = 0;
  readonly #idle: Running[] = [];
  /**
   * Whether a reset instance handles all inputs again as in the baseline. A service that deduplicates in memory would
   * skip them.
   */
  #forgets: Promise<boolean> | null = null;

  constructor(
    readonly reference: Reference,
    private keeps: boolean,
  ) {}

  /**
   * Runs a task on an instance. Passing `fresh` forces a new one. If `fresh` is not the baseline's resources object,
   * the instance can be aborted separately and is not kept.
   */
  async use<Result>(turn: Turn, use: Use<Result>, fresh: SharedResources | null): Promise<Result> {
    const running = fresh ? undefined : this.#idle.shift();
    const result = running && (await this.#again(running, turn, use));
    if (result) return result.value;
    // With fixed ports, only one instance can exist at a time.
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

  /** Runs a task on a fresh instance and then discards it. Used for control runs. */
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

  /**
   * Runs the task on a reused instance. Returns null unless it passes outright: a real problem will recur on a fresh
   * instance.
   */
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
   * Resets the instance to its initial state. A group that started without committed offsets loses them, so that a kill
   * still reveals where it starts reading.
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
