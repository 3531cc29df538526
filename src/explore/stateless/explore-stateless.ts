// The search used with external handlers or a real PostgreSQL server. Their state cannot be read or restored, so
// nothing is cached.

import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { adaptHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { type Counterexample, toScenario } from '../counterexample/counterexample.ts';
import { findErrors } from '../counterexample/find-errors.ts';
import { groupByImpact } from '../counterexample/impact.ts';
import { recordSteps } from '../counterexample/schedule-recorder.ts';
import type { Exploration, ExploreOptions, Progress } from '../exploration.ts';
import type { Move } from '../free-run/move.ts';
import { withOptions } from '../free-run/setup.ts';
import { summarizeGraph } from '../graph-summary.ts';
import { planRecovery } from '../plan-recovery.ts';
import { SearchLimiter } from '../search/search-limits.ts';
import { type CallSiteCell, countSchedules, postOrder } from '../search/state-graph.ts';
import { type ExternalHandlers, setupWithPrograms } from './program-setup.ts';
import { runSchedule, shorten, violatedByCorrectVariants } from './shorten.ts';
import { programFailed, type SearchOptions, StatelessSearch, type ViolatingSchedule } from './stateless-search.ts';

export interface StatelessOptions extends ExploreOptions, Pick<SearchOptions, 'onEnd'> {
  /** The external handlers, keyed by process name in `base`. */
  readonly programs: ExternalHandlers;
}

export async function exploreStateless(
  base: BaseScenario,
  server: DatabaseServer,
  options: StatelessOptions,
): Promise<Exploration> {
  const { bound, shouldStop, chooser } = options;
  const programs = adaptHandlers(base.scenario, options.programs);
  const limiter = new SearchLimiter(server, options);
  const planned = await planRecovery(base, server, options);
  const setup = withOptions(setupWithPrograms(planned, programs), options, limiter.checkTime);
  const search = new StatelessSearch(setup, server, options);
  const { tree, violations, divergences, refused, unavoidable } = search;
  // A program that cannot handle a record even without faults would fail in the same way in every schedule.
  const cannotRun = () =>
    search.executedSchedules === 1 &&
    [...violations.values()].some((violation) => !violation.faults && violation.violated[0] === programFailed);
  await limiter.search(async () => {
    let hasMore = true;
    while (hasMore && tree.size < limits.explore.states && !cannotRun()) {
      const progress: Progress = {
        executedSchedules: search.executedSchedules,
        states: tree.size,
        foundViolation: violations.size > 0,
        queued: chooser ? null : tree.queued,
      };
      if (await shouldStop(progress)) break;
      hasMore = await search.runNext();
    }
  });
  const uncoveredPaths = tree.queued + refused.size + search.endlessPaths + divergences.length;
  const complete = uncoveredPaths === 0 && !cannotRun() && !limiter.isInterrupted;
  const states = postOrder(tree.root);
  for (const state of states) state.done = complete;
  const candidates = (await limiter.findExample(() => rankViolations(search, programs))) ?? [];
  const counterexample = await limiter.findExample(() => findCounterexample(search, candidates, options));
  const errors = await findErrors(tree.root, states, async (moves) => {
    if (options.signal?.aborted || divergences.length > 0 || limiter.exceededLimit) return null;
    const schedule = { steps: await recordSteps(setup, moves, server), without: {} };
    return programs.size > 0
      ? runSchedule(setup, schedule, programs, server)
      : toScenario(setup.base, schedule, server);
  });
  const summary = summarizeGraph(search, bound, tree.root, states, countSchedules(tree.root, states), counterexample);
  // Prune the branches that reach no end state, so that the tree yields only the cells for which a schedule ran.
  for (const state of states) state.edges = state.edges?.filter(({ to }) => to?.violated || to?.edges?.length) ?? null;
  const executed = summarizeGraph(search, bound, tree.root, states, summary.ends, counterexample).callSites;
  const executedCells = new Set(executed.map((cell) => JSON.stringify(cell)));
  const markIfHeldSoFar = (cell: CallSiteCell): CallSiteCell =>
    cell.verdict === 'unknown' && executedCells.has(JSON.stringify(cell)) ? { ...cell, heldSoFar: true } : cell;
  return {
    ...summary,
    errors,
    ...(programs.size > 0 && { expected: 'holds' }),
    ...(chooser && { isSampled: true }),
    callSites: cannotRun() ? [] : inProgramOrder(summary.callSites, search).map(markIfHeldSoFar),
    complete,
    exceededLimit: limiter.exceededLimit,
    hitStateLimit: tree.queued > 0 && tree.size >= limits.explore.states,
    states: tree.size,
    executedSchedules: search.executedSchedules,
    queries: 0,
    refused,
    skipsInnerRaces: search.innerRaces.found,
    endless: search.endlessPaths,
    stateless: {
      queued: chooser || cannotRun() ? null : tree.queuedByKind(),
      builtInBreaksToo: candidates[0] ? !candidates[0].avoidable : unavoidable.schedules > 0,
      unavoidable: { schedules: unavoidable.schedules, violated: [...unavoidable.violated] },
      diverged: divergences.length,
      divergence: divergences[0] ?? null,
      varyingStatements: [...search.varyingStatements].sort(),
      notCompared: search.notCompared,
      onlyOneEvent: programs.size > 0 && !search.sawDifferentRecords,
    },
  };
}

/**
 * Sorts the cells in the order in which a single process sends the operations. The first schedule interleaves
 * processes, so its order would be confusing.
 */
function inProgramOrder(cells: readonly CallSiteCell[], { tree, setup }: StatelessSearch): CallSiteCell[] {
  const moves: Move[] = [];
  for (let edge = tree.root.edges[0]; edge; edge = edge.to.edges[0]) moves.push(edge.move);
  const rows = setup.scenario.processes.flatMap(({ name, program }) =>
    moves.flatMap(({ actor, action, occurrence = 1 }) => (actor === name ? `${program} ${action} ${occurrence}` : [])),
  );
  const rowIndexOf = ({ program, operation, occurrence }: CallSiteCell) => {
    const index = rows.indexOf(`${program} ${operation} ${occurrence}`);
    return index < 0 ? rows.length : index;
  };
  return cells.toSorted((one, other) => rowIndexOf(one) - rowIndexOf(other));
}

interface Candidate extends ViolatingSchedule {
  /** A violated invariant that holds for the correct built-in variants in this schedule. */
  readonly avoidable: string | undefined;
}

/** Sorts violations: avoidable ones first, then by clearest impact, then by fewest faults and steps. */
async function rankViolations(
  { setup, server, violations }: StatelessSearch,
  programs: ExternalHandlers,
): Promise<Candidate[]> {
  const candidates: Candidate[] = [];
  for (const violation of violations.values()) {
    // With external handlers, the search already dropped the unavoidable violations.
    const builtInViolations =
      programs.size > 0 ? [] : await violatedByCorrectVariants(setup, { steps: violation.steps, without: {} }, server);
    const violated = groupByImpact(setup, violation.violated).flat();
    candidates.push({ ...violation, violated, avoidable: violated.find((name) => !builtInViolations?.includes(name)) });
  }
  const groups = groupByImpact(
    setup,
    candidates.flatMap(({ violated }) => violated),
  );
  const rankOf = ({ avoidable, violated: [clearestViolation = ''] }: Candidate) =>
    groups.findIndex((group) => group.includes(avoidable ?? clearestViolation));
  return candidates.sort(
    (one, other) =>
      Number(!one.avoidable) - Number(!other.avoidable) ||
      rankOf(one) - rankOf(other) ||
      one.faults - other.faults ||
      one.steps.length - other.steps.length,
  );
}

async function findCounterexample(
  { setup, server }: StatelessSearch,
  candidates: readonly Candidate[],
  { signal, onShorten }: StatelessOptions,
): Promise<Counterexample | null> {
  for (const { steps, avoidable, violated } of candidates) {
    onShorten?.();
    const counterexample = await shorten(
      setup,
      steps,
      avoidable ?? assertDefined(violated[0], 'invariant'),
      server,
      signal,
    );
    if (counterexample || signal?.aborted) return counterexample;
  }
  return null;
}
