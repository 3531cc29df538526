// The entry point of the model checker. `free-run` runs a scenario one move at a time, `search` builds the state graph
// from those moves, `reply-cache` answers most queries without PostgreSQL, and `counterexample` turns a violating path
// into a short scenario.

import { limits } from '../common/base/limits.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import { type Counterexample, confirm, toScenario } from './counterexample/counterexample.ts';
import { withFailedSchedule } from './counterexample/failed-module.ts';
import { avoidTies, findCounterexample, recordFirstViolation } from './counterexample/find-counterexample.ts';
import { findErrors } from './counterexample/find-errors.ts';
import { findStall } from './counterexample/find-stall.ts';
import { recordSteps } from './counterexample/schedule-recorder.ts';
import type { Exploration, ExploreOptions } from './exploration.ts';
import { prepareSetup, withOptions } from './free-run/setup.ts';
import { summarizeGraph } from './graph-summary.ts';
import { planRecovery } from './plan-recovery.ts';
import { CachingServer } from './reply-cache/caching-server.ts';
import { findUnusedSurrogateKeys } from './reply-cache/surrogate-keys.ts';
import { watchSqlTraits } from './reply-cache/trait-watcher.ts';
import { Explorer } from './search/explorer.ts';
import { SearchLimiter } from './search/search-limits.ts';
import { type Cell, countSchedules, postOrder } from './search/state-graph.ts';

/** Explores the schedules within the bound in order of depth, until the caller or the limit on states stops the search. */
export async function explore(
  base: BaseScenario,
  server: DatabaseServer,
  options: ExploreOptions,
): Promise<Exploration> {
  const search = await Search.open(base, server, options);
  return search.run(options);
}

/** One state graph, which grows with each call of `run`. */
class Search {
  readonly base: BaseScenario;
  readonly server: DatabaseServer;
  readonly cachingServer: CachingServer;
  readonly explorer: Explorer;
  readonly limiter: SearchLimiter;
  readonly #hasNewTraits: () => boolean;
  /** The greatest depth that is finished together with its late work. */
  #finishedDepth = 0;
  /** Whether schedules were continued at a later time before the graph was complete. */
  #hasEarlyLateWork = false;
  /** Whether a depth is finished only once its late work is. */
  #needsLateWork = false;
  #counterexample: Counterexample | null = null;
  readonly #shrunk = new Map<string, Counterexample | null>();

  private constructor(
    base: BaseScenario,
    server: DatabaseServer,
    cachingServer: CachingServer,
    explorer: Explorer,
    limiter: SearchLimiter,
    hasNewTraits: () => boolean,
  ) {
    this.base = base;
    this.server = server;
    this.cachingServer = cachingServer;
    this.explorer = explorer;
    this.limiter = limiter;
    this.#hasNewTraits = hasNewTraits;
  }

  static async open(base: BaseScenario, server: DatabaseServer, options: ExploreOptions): Promise<Search> {
    const limiter = new SearchLimiter(server, options);
    const setup = withOptions(prepareSetup(await planRecovery(base, server, options)), options, limiter.checkTime);
    options.onStart?.(setup.base);
    const cachingServer = new CachingServer(server, findUnusedSurrogateKeys(setup.scenario), options.sharedReplies);
    const hasNewTraits = watchSqlTraits(setup.scenario);
    const explorer = await Explorer.open(setup, cachingServer, options.bound).catch(async (error: unknown) => {
      throw await withFailedSchedule(error, setup, [], server);
    });
    return new Search(base, server, cachingServer, explorer, limiter, hasNewTraits);
  }

  async run(options: ExploreOptions): Promise<Exploration> {
    const { base, server, explorer, limiter } = this;
    const { maxDepth = Number.POSITIVE_INFINITY, chooser } = options;
    for (const depth of chooser ? [maxDepth] : [1, maxDepth]) {
      if (this.#finishedDepth >= depth) continue;
      if (this.#hasEarlyLateWork && !explorer.space.foundViolation) return this.#startAgain(options);
      this.#hasEarlyLateWork = false;
      const searching = limiter.search(() => this.#search(depth, options));
      await searching.catch(async (error: unknown) => {
        if (!this.#hasNewTraits()) throw await withFailedSchedule(error, explorer.setup, explorer.moves, server);
      });
      // The caches have relied on facts about the SQL that a module has just contradicted.
      if (this.#hasNewTraits()) return (await Search.open(base, server, options)).run(options);
      if (this.#finishedDepth < depth) break;
    }
    // A limit ends PostgreSQL's thread, and an abandoned schedule may leave a query behind.
    if (limiter.isInterrupted) this.cachingServer.release();
    return this.#summarize(options);
  }

  /** Which schedules continue later depends on all of them, so a deeper search cannot build on that choice. */
  async #startAgain(options: ExploreOptions): Promise<Exploration> {
    const search = await Search.open(this.base, this.server, options);
    search.#finishedDepth = this.#finishedDepth;
    search.#needsLateWork = true;
    search.explorer.executedCounts.schedules = this.explorer.executedCounts.schedules;
    const deeper = await search.run(options);
    const wasStopped = deeper.depth === this.#finishedDepth;
    if (!wasStopped || search.explorer.space.foundViolation) return deeper;
    // Only this graph has any late work.
    this.cachingServer.release();
    const { hitStateLimit, exceededLimit, executedSchedules } = deeper;
    return { ...(await this.#summarize(options)), hitStateLimit, exceededLimit, executedSchedules };
  }

  async #search(depth: number, options: ExploreOptions): Promise<void> {
    const { explorer, limiter } = this;
    const { space, executedCounts } = explorer;
    const { shouldStop, chooser } = options;
    while (space.size < limits.explore.states && !this.#hasNewTraits()) {
      const { size: states, foundViolation } = space;
      const progress = { executedSchedules: executedCounts.schedules, states, foundViolation };
      if (await shouldStop(chooser ? progress : { ...progress, depth: this.#findCoveredDepth() + 1 })) return;
      limiter.checkMemory();
      const hasMore = await (chooser ? explorer.runWithChooser(chooser) : explorer.explore(depth));
      const isFinal = !hasMore && !this.#continueWithLateWork();
      if (space.foundViolation && !foundViolation && !this.#hasNewTraits()) await this.#reportFirstViolation(options);
      if (!isFinal) continue;
      this.#finishedDepth = explorer.root.done && !this.#hasEarlyLateWork ? Number.POSITIVE_INFINITY : depth;
      return;
    }
  }

  #continueWithLateWork(): boolean {
    const wasComplete = this.explorer.root.done;
    if (!this.explorer.continueWithLateWork()) return false;
    this.#needsLateWork = true;
    this.#hasEarlyLateWork ||= !wasComplete;
    return true;
  }

  #findCoveredDepth(): number {
    const { root, exploredDepth } = this.explorer;
    const isKnown = this.#needsLateWork || this.#finishedDepth === 0 || root.done;
    return isKnown ? this.#finishedDepth : Math.max(this.#finishedDepth, exploredDepth);
  }

  async #reportFirstViolation(options: ExploreOptions): Promise<void> {
    const { setup, root } = this.explorer;
    const { bound, onFirstCounterexample } = options;
    // This affects the caches, and so the counts. It therefore happens whether or not anybody is watching.
    const recorded = await recordFirstViolation(setup, root, this.cachingServer);
    const counterexample = recorded && onFirstCounterexample && (await confirm(setup, recorded, this.server));
    if (!counterexample) return;
    const states = postOrder(root);
    await onFirstCounterexample({
      errors: [],
      ...summarizeGraph(this.explorer, bound, root, states, countSchedules(root, states), counterexample),
      ...this.#summarizeCounts(),
    });
  }

  async #summarize(options: ExploreOptions): Promise<Exploration> {
    const { server, cachingServer, explorer, limiter } = this;
    const { setup, root } = explorer;
    const { bound, signal, onShorten, onGraph, findsStall } = options;
    const states = postOrder(root);
    onGraph?.(states);
    const ends = countSchedules(root, states);
    const foundViolation = ends.some(({ violated }) => violated.length > 0);
    if (foundViolation && !(signal?.aborted && this.#counterexample)) {
      onShorten?.();
      const find = () => findCounterexample(setup, root, states, cachingServer, server, signal, this.#shrunk);
      const shortest = await limiter.findExample(find);
      const better =
        shortest &&
        options.avoidsTies &&
        (await limiter.findExample(() => avoidTies(shortest, explorer, cachingServer, server, signal)));
      this.#counterexample = better || (shortest ?? this.#counterexample);
    }
    const stall = findsStall && !foundViolation && (await findStall(explorer, states, cachingServer, server));
    const errors = await findErrors(root, states, (moves) =>
      limiter.findExample(async () => {
        const steps = await recordSteps(setup, moves, cachingServer);
        cachingServer.release();
        return toScenario(setup.base, { steps, without: {} }, server);
      }),
    );
    const exploration = {
      errors,
      exceededLimit: limiter.exceededLimit,
      ...summarizeGraph(explorer, bound, root, states, ends, this.#counterexample),
      ...(stall && { stall }),
      ...this.#summarizeCounts(),
    };
    return this.#addDepth(exploration, options);
  }

  #summarizeCounts() {
    const { root, space, executedCounts, innerRaces } = this.explorer;
    const isDone = root.done && !this.#hasEarlyLateWork;
    return {
      complete: isDone && space.refused.size === 0 && space.endlessPaths === 0,
      hitStateLimit: !root.done && space.size >= limits.explore.states,
      states: space.size,
      executedSchedules: executedCounts.schedules,
      queries: this.cachingServer.queries,
      refused: space.refused,
      skipsInnerRaces: innerRaces.found,
      endless: space.endlessPaths,
    };
  }

  #addDepth(exploration: Exploration, options: ExploreOptions): Exploration {
    const { complete, cells, callSites } = exploration;
    const { chooser, maxDepth = Number.POSITIVE_INFINITY } = options;
    if (complete) return exploration;
    if (chooser) return { ...exploration, isSampled: true };
    const depth = this.#findCoveredDepth();
    const isAtLimit = depth >= maxDepth && Number.isFinite(depth);
    const deepen = (deeperOptions: ExploreOptions) => {
      this.cachingServer.release();
      return this.run(deeperOptions);
    };
    const resumable = { ...exploration, ...(isAtLimit && { deepen }) };
    if (hasAbandonedSchedules(exploration)) return resumable;
    const settle = <C extends Cell>(cell: C): C => {
      if (cell.verdict !== 'unknown' || depth === 0) return cell;
      return isAtLimit ? { ...cell, verdict: 'held' } : { ...cell, heldSoFar: true };
    };
    return { ...resumable, depth, cells: cells.map(settle), callSites: callSites.map(settle) };
  }
}

function hasAbandonedSchedules({ refused, endless }: Exploration): boolean {
  return refused.size > 0 || endless > 0;
}
