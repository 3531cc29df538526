// The entry point of the model checker. `free-run` runs a scenario one move at a time, `search` builds the state graph
// from those moves, `reply-cache` answers most queries without PostgreSQL, and `counterexample` turns a violating path
// into a short scenario.

import { limits } from '../../common/base/limits.js';
import type { SearchFault } from '../../common/model/fault.js';
import type { InvariantName } from '../../common/model/names.js';
import type { DatabaseServer, RefusalKey } from '../../servers/postgres/database.js';
import type { NamedVerdict } from '../invariants/registry.js';
import type { BaseScenario } from '../scenario/generate/scenario-yaml.js';
import type { BranchSpec, Scenario, Step } from '../scenario/scenario.js';
import { type CodeSite, findCodeRow, findModuleRow, listCodeSites } from './code-sites.js';
import { type Counterexample, confirm, toScenario } from './counterexample/counterexample.js';
import { withFailedSchedule } from './counterexample/failed-module.js';
import { findCounterexample, recordFirstViolation } from './counterexample/find-counterexample.js';
import { type ErrorExample, findErrors } from './counterexample/find-errors.js';
import { findStall } from './counterexample/find-stall.js';
import { recordSteps } from './counterexample/schedule-recorder.js';
import { measureCoverage, type SearchCoverage } from './coverage.js';
import { actorCallSites, type ExploredActor, exploredActors } from './explored-actors.js';
import type { ExplorableModule } from './free-run/module-loop.js';
import { notGuaranteedBy, prepareSetup, type RunSetup, runsBuggyVariant, selectedBranch } from './free-run/setup.js';
import type { WorkLog } from './free-run/work-log.js';
import { planRecovery } from './plan-recovery.js';
import { CachingServer } from './reply-cache/caching-server.js';
import { hasIndependentDatabases } from './reply-cache/database-parts.js';
import { findSqlTraits } from './reply-cache/sql-traits.js';
import { findUnusedSurrogateKeys } from './reply-cache/surrogate-keys.js';
import type { FaultBound } from './search/bound.js';
import type { Chooser } from './search/chooser.js';
import { Explorer } from './search/explorer.js';
import { type LimitOptions, SearchLimiter } from './search/search-limits.js';
import {
  buildFaultMatrix,
  type CallSiteCell,
  type Cell,
  collectUnavoidable,
  countSchedules,
  postOrder,
  type ScheduleCount,
  type State,
  type UnavoidableViolations,
} from './search/state-graph.js';
import type { Divergence } from './stateless/divergence.js';
import type { WrittenResult } from './written-steps.js';

export interface Progress {
  /** The number of schedules actually run. */
  readonly executedSchedules: number;
  readonly states: number;
  readonly foundViolation: boolean;
  /** The schedules that a stateless search still plans to run; null if it samples. */
  readonly queued?: number | null;
}

export interface ExploreOptions extends LimitOptions {
  readonly bound: FaultBound;
  /** Polled during the search. True ends the search with a partial result. */
  readonly shouldStop: (progress: Progress) => boolean | Promise<boolean>;
  /** If given, it picks every move, and replaces the systematic search. */
  readonly chooser?: Chooser | undefined;
  /** Aborting stops shrinking, and the current counterexample is reported. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called at the first violation, if PostgreSQL confirms it, with the result so far. Its counterexample is not shortened.
   * The search then goes on, and its result does not depend on this option.
   */
  readonly onFirstCounterexample?: ((soFar: Exploration) => void | Promise<void>) | undefined;
  /** Called when the search has ended and a violating schedule is about to be shortened. */
  readonly onShorten?: () => void;
  /** Called with the state graph when the search has ended. */
  readonly onGraph?: (states: readonly State[]) => void;
  /** Whether to look for {@link Exploration.stall} if no invariant is violated. */
  readonly findsStall?: boolean;
  /** Leaves {@link Exploration.errors} empty, which lets more states merge. */
  readonly ignoresErrors?: boolean;
}

/** The result of a complete or partial search. */
export interface Exploration {
  readonly base: BaseScenario;
  readonly branch: BranchSpec;
  /** The scenario that was run, with all its processes. */
  readonly scenario: Scenario;
  readonly bound: FaultBound;
  /** Whether every schedule within the bound is covered. */
  readonly complete: boolean;
  /** Whether the search stopped at the limit on states. */
  readonly hitStateLimit: boolean;
  /** The memory or SQL limit that ended the search. */
  readonly exceededLimit?: SearchLimiter['exceededLimit'];
  /** The number of schedules covered: all paths from the root to an end state, whether or not they were executed. */
  readonly schedules: bigint;
  readonly states: number;
  /** The number of schedules actually run. */
  readonly executedSchedules: number;
  /** The number of queries that missed the reply cache. */
  readonly queries: number;
  readonly ends: readonly ScheduleCount[];
  /** The fault matrix. `cells` groups operations by name; `callSites` also by program and occurrence. */
  readonly cells: readonly Cell[];
  readonly callSites: readonly CallSiteCell[];
  readonly codeSites: readonly CodeSite[];
  /** The kinds of fault that hit at least one operation. */
  readonly fired: readonly SearchFault[];
  /** The number of refusals by the embedded PostgreSQL, by reason. */
  readonly refused: ReadonlyMap<RefusalKey, number>;
  /** Whether another session could affect a statement between its inner steps, where the search cannot pause it. */
  readonly skipsInnerRaces: boolean;
  /** The number of paths abandoned because they loop or exceed the limit on moves. */
  readonly endless: number;
  readonly actors: readonly ExploredActor[];
  /** The scenario's steps that no schedule runs. */
  readonly omittedSteps: readonly Step[];
  /**
   * How the `advance` steps were treated: `explored` as moves, `unread` if nothing reads the clock, or null if there
   * are none.
   */
  readonly time: 'explored' | 'unread' | null;
  /** Whether some schedules continued at a later time, to reach work that starts later. */
  readonly hasLateAdvances: boolean;
  /** Violations caused by Kafka retention or offset expiration. They are excluded from all other results. */
  readonly unavoidable: UnavoidableViolations;
  /** The expected result: `breaks` if a variant is deliberately buggy. Null if there are no processes. */
  readonly expected: 'breaks' | 'holds' | null;
  /** Invariants that the running variants do not guarantee, even if they are correct. */
  readonly notGuaranteed: readonly InvariantName[];
  readonly counterexample: Counterexample | null;
  /** Schedules with an error that no fault caused. They do not affect the verdict. */
  readonly errors: readonly ErrorExample[];
  readonly coverage: SearchCoverage;
  readonly crashPaths: WorkLog['crashPaths'];
  /** A schedule that leaves a process waiting for a lock until the holder restarts. */
  readonly stall?: Counterexample;
  /** The result of the scenario's own steps, if they were run. */
  readonly written?: WrittenResult;
  /** Present if every schedule was run from the start, without the caches. */
  readonly stateless?: StatelessFacts;
}

export interface StatelessFacts {
  /** The schedules that were planned and not run. Each may lead to more. Null if the search made no plan. */
  readonly queued: { readonly withoutFaults: number; readonly withFaults: number } | null;
  /**
   * Whether the correct built-in variants also show each kind of violation, in the shortest schedule that causes it.
   */
  readonly builtInBreaksToo: boolean;
  /**
   * Violations that occur with both the external handlers and the built-in variant in the same schedule. They are
   * excluded from all other results.
   */
  readonly unavoidable: { readonly schedules: number; readonly violated: readonly string[] };
  /** The number of schedules abandoned because a program was nondeterministic, and the first such case. */
  readonly diverged: number;
  readonly divergence: Divergence | null;
  /** Statements whose values differ between runs of the same moves. */
  readonly varyingStatements: readonly string[];
  /** True if no external handler received two different records from one partition. Many bugs need two to appear. */
  readonly onlyOneEvent: boolean;
  /** Why some rows of an external handler were not compared with those of the built-in variant. */
  readonly notCompared?: NamedVerdict['reason'];
}

/** Explores every schedule within the bound, until the caller or the limit on states stops the search. */
export async function explore(
  base: BaseScenario,
  server: DatabaseServer,
  options: ExploreOptions,
): Promise<Exploration> {
  const { bound, signal, onShorten, onGraph, findsStall, ignoresErrors } = options;
  const limiter = new SearchLimiter(server, options);
  const { checkTime } = limiter;
  const setup = { ...prepareSetup(await planRecovery(base, server, options)), tracksErrors: !ignoresErrors, checkTime };
  const cachingServer = new CachingServer(server, findUnusedSurrogateKeys(setup.scenario));
  const hasNewTraits = watchSqlTraits(setup.scenario);
  const explorer = await Explorer.open(setup, cachingServer, bound);
  const { root } = explorer;
  const onViolation = () => reportFirstCounterexample(explorer, cachingServer, server, options);
  const searching = limiter.search(() => search(explorer, limiter, options, hasNewTraits, onViolation));
  await searching.catch(async (error: unknown) => {
    if (!hasNewTraits()) throw await withFailedSchedule(error, setup, explorer.moves, server);
  });
  // The caches have relied on facts about the SQL that a module has just contradicted.
  if (hasNewTraits()) return explore(base, server, options);
  // A limit ends PostgreSQL's thread, and an abandoned schedule may leave a query behind.
  if (limiter.isInterrupted) cachingServer.release();
  const states = postOrder(root);
  onGraph?.(states);
  const ends = countSchedules(root, states);
  const foundViolation = ends.some(({ violated }) => violated.length > 0);
  if (foundViolation) onShorten?.();
  const counterexample = foundViolation
    ? await limiter.findExample(() => findCounterexample(setup, root, states, cachingServer, server, signal))
    : null;
  const stall = findsStall && !foundViolation && (await findStall(explorer, states, cachingServer, server));
  const errors = await findErrors(root, states, (moves) =>
    limiter.findExample(async () => {
      const steps = await recordSteps(setup, moves, cachingServer);
      cachingServer.release();
      return toScenario(setup.base, { steps, without: {} }, server);
    }),
  );
  return {
    errors,
    exceededLimit: limiter.exceededLimit,
    ...summarizeGraph(explorer, bound, root, states, ends, counterexample),
    ...(stall && { stall }),
    ...summarizeSearch(explorer, cachingServer),
  };
}

async function reportFirstCounterexample(
  explorer: Explorer,
  cachingServer: CachingServer,
  server: DatabaseServer,
  { bound, onFirstCounterexample }: ExploreOptions,
): Promise<void> {
  const { setup, root } = explorer;
  // This affects the caches, and so the counts. It therefore happens whether or not anybody is watching.
  const recorded = await recordFirstViolation(setup, root, cachingServer);
  const counterexample = recorded && onFirstCounterexample && (await confirm(setup, recorded, server));
  if (!counterexample) return;
  const states = postOrder(root);
  await onFirstCounterexample({
    errors: [],
    ...summarizeGraph(explorer, bound, root, states, countSchedules(root, states), counterexample),
    ...summarizeSearch(explorer, cachingServer),
  });
}

function summarizeSearch({ root, space, executedCounts, innerRaces }: Explorer, { queries }: CachingServer) {
  return {
    complete: root.done && space.refused.size === 0 && space.endlessPaths === 0,
    hitStateLimit: !root.done && space.size >= limits.explore.states,
    states: space.size,
    executedSchedules: executedCounts.schedules,
    queries,
    refused: space.refused,
    skipsInnerRaces: innerRaces.found,
    endless: space.endlessPaths,
  };
}

async function search(
  explorer: Explorer,
  limiter: SearchLimiter,
  { shouldStop, chooser }: ExploreOptions,
  isObsolete: () => boolean,
  onFirstViolation: () => Promise<void>,
) {
  const { space, executedCounts } = explorer;
  let hasMore = true;
  while (hasMore && space.size < limits.explore.states && !isObsolete()) {
    const { size: states, foundViolation } = space;
    if (await shouldStop({ executedSchedules: executedCounts.schedules, states, foundViolation })) return;
    limiter.checkMemory();
    hasMore = await (chooser ? explorer.runWithChooser(chooser) : explorer.explore());
    hasMore ||= explorer.continueWithLateWork();
    if (space.foundViolation && !foundViolation && !isObsolete()) await onFirstViolation();
  }
}

/** Returns a function that says whether the SQL that modules have sent since then changes what the caches may assume. */
function watchSqlTraits(scenario: Scenario): () => boolean {
  const countStatements = () => scenario.processes.reduce((sum, { module }) => sum + (module?.statements.size ?? 0), 0);
  const describeTraits = () => JSON.stringify([findSqlTraits(scenario), hasIndependentDatabases(scenario)]);
  const countBusySites = () =>
    scenario.processes.reduce(
      (sum, { module }) => sum + ((module as ExplorableModule | undefined)?.busySites.size ?? 0),
      0,
    );
  const busySiteCount = countBusySites();
  const initialTraits = describeTraits();
  let statementCount = countStatements();
  let hasChanged = false;
  return () => {
    if (statementCount !== countStatements()) hasChanged ||= describeTraits() !== initialTraits;
    statementCount = countStatements();
    return hasChanged || countBusySites() !== busySiteCount;
  };
}

/** The part of the result that does not depend on how the graph was searched. */
export function summarizeGraph(
  { setup, work }: { readonly setup: RunSetup; readonly work: WorkLog },
  bound: FaultBound,
  root: State,
  states: State[],
  ends: readonly ScheduleCount[],
  counterexample: Counterexample | null,
): Omit<
  Exploration,
  | 'complete'
  | 'hitStateLimit'
  | 'states'
  | 'executedSchedules'
  | 'queries'
  | 'refused'
  | 'skipsInnerRaces'
  | 'endless'
  | 'errors'
> {
  const { base } = setup;
  const codeSites = listCodeSites(setup);
  const programs = new Map(setup.scenario.processes.map(({ name, program }) => [name, program]));
  const faultFreeViolations = counterexample?.faults === 0 ? counterexample.violated : [];
  const { byOperation: cells, byCallSite: callSites } = buildFaultMatrix(
    root,
    programs,
    faultFreeViolations,
    states,
    actorCallSites(setup),
    (move) => findModuleRow(setup.scenario, move) ?? findCodeRow(codeSites, move),
  );
  const timeUse = setup.time.isClockRead ? 'explored' : 'unread';
  const expectedVerdict = runsBuggyVariant(setup) ? 'breaks' : 'holds';
  return {
    base,
    branch: selectedBranch(base),
    scenario: setup.scenario,
    bound,
    ends,
    cells,
    callSites,
    codeSites,
    counterexample,
    schedules: ends.reduce((sum, { count }) => sum + count, 0n),
    fired: bound.faults.filter((kind) => cells.some(({ fault }) => fault === kind)),
    coverage: measureCoverage(setup, states, codeSites, work),
    crashPaths: work.crashPaths,
    actors: exploredActors(setup),
    omittedSteps: setup.script.omitted,
    time: setup.script.advances.length === 0 ? null : timeUse,
    hasLateAdvances: states.some(({ edges }) => edges?.[0]?.move.action === 'late-advance'),
    unavoidable: collectUnavoidable(root, states),
    expected: setup.scenario.processes.length === 0 ? null : expectedVerdict,
    notGuaranteed: notGuaranteedBy(setup),
  };
}
