import { limits } from '../common/base/limits.ts';
import { currentLanguage } from '../common/messages/language.ts';
import { SetupAborted, UsageError } from '../common/model/errors.ts';
import { defaultSearchFaults } from '../common/model/fault.ts';
import { setSetupChecks } from '../common/model/program-module.ts';
import { escapeControlChars } from '../common/text/visible.ts';
import { findSimilarNames } from '../common/yaml/nearest.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { InvalidSqlFound } from '../simulator/engine/expectations/invalid-sql.ts';
import { runBranch } from '../simulator/engine/run.ts';
import { ScenarioFailed } from '../simulator/engine/scenario-failed.ts';
import type { LoadedScenario } from '../simulator/load/load.ts';
import { checkVariant } from '../simulator/load/variants.ts';
import { simulatorMessages } from '../simulator/messages/simulator-messages.ts';
import { isInlineProgram } from '../simulator/report/narration/inline-program.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import { listInvariants, withBranchCode } from '../simulator/scenario/scenario.ts';
import { eventsOf } from '../simulator/trace/steps.ts';
import { chooseConditions } from './condition-choice.ts';
import { checkTies } from './counterexample/clock-ties.ts';
import type { Counterexample } from './counterexample/counterexample.ts';
import { reviewSettings } from './counterexample/settings.ts';
import type { Exploration, ExploreOptions, Progress } from './exploration.ts';
import type { ConditionOptions } from './explore-conditions.ts';
import { AddedPartitionUsed, selectedBranch } from './free-run/setup.ts';
import { exploreMessages } from './messages/explore-messages.ts';
import { findMissingEventIds, mayLackEventIds } from './missing-event-ids.ts';
import { SharedReplies } from './reply-cache/shared-replies.ts';
import type { CheckedExploration } from './report/checked.ts';
import { describeMissingIds } from './report/missing-ids.ts';
import type { FaultBound } from './search/bound.ts';
import type { StatelessOptions } from './stateless/explore-stateless.ts';
import { violatedInvariants } from './violations.ts';
import {
  type ChosenBound,
  checkWrittenSteps,
  toWrittenExample,
  type WrittenOptions,
  type WrittenResult,
} from './written-steps.ts';

export interface ExploreTarget {
  readonly variant?: string | undefined;
  /** A second variant to compare with. */
  readonly against?: string;
  /** A name, or a number from 1. Defaults to the first branch. */
  readonly branch?: string | undefined;
  readonly processes: number;
}

/**
 * @throws UsageError if the branch or a variant is unknown, or if the scenario has a replica, whose state the search
 * cannot restore.
 */
export function baseToExplore({ scenario, file }: LoadedScenario, target: ExploreTarget): BaseScenario {
  checkVariant(scenario, target.variant);
  checkVariant(scenario, target.against);
  const branchNames = scenario.branches.flatMap(({ name }) => name ?? []);
  const requested = target.branch ?? branchNames[0] ?? '1';
  const numberedBranch = scenario.branches.find((_, index) => String(index + 1) === requested);
  const branch = numberedBranch && !branchNames.includes(requested) ? numberedBranch.name : requested;
  if (branch !== null && !branchNames.includes(branch)) {
    throw new UsageError(
      simulatorMessages().noBranch(
        escapeControlChars(branch),
        findSimilarNames(branch, branchNames).join(', '),
        branchNames.join(', '),
      ),
    );
  }
  const replica = scenario.databases.find((database) => database.replica !== null);
  if (replica) throw new UsageError(exploreMessages().replicaNotExplored(scenario.id, replica.name));
  return { source: file.text, scenario, branch, variant: target.variant ?? null, processes: target.processes };
}

export interface ScenarioSearch {
  /** Its `maxDepth` is ignored. */
  readonly ordinary: StatelessOptions;
  readonly written: WrittenOptions;
  readonly conditions: ConditionOptions;
  /** Whether the user has said how far to search, even if the written steps already fail. */
  readonly hasOwnBudget: boolean;
}

/**
 * Runs the written steps, the search, and the conditions.
 * If the written steps violate an invariant, they are the counterexample until the search finds one that is no longer.
 * @throws SetupAborted if the records lack the event ids that an invariant needs.
 */
export async function searchScenario(
  base: BaseScenario,
  server: DatabaseServer,
  search: ScenarioSearch,
): Promise<CheckedExploration> {
  setSetupChecks(base.scenario.processes, 'once');
  const written = await runWrittenSteps(base, server, search.written);
  const hasInvariant = listInvariants(selectedBranch(base)).length > 0;
  const searching = (hasInvariant ? searchAll : adviseOnInvariant)(base, server, search, written);
  const exploration = await explainCounterexample(await withOriginalLineNumbers(searching, base, server), server);
  return { ...exploration, wasStopped: search.written.signal.aborted };
}

/** A result in which no schedule has run yet. */
async function openSearch(
  base: BaseScenario,
  server: DatabaseServer,
  { ordinary, conditions }: ScenarioSearch,
  written: WrittenResult,
): Promise<Exploration> {
  return { ...(await conditions.search(base, server, { ...ordinary, shouldStop: () => true })), written };
}

async function adviseOnInvariant(
  base: BaseScenario,
  server: DatabaseServer,
  search: ScenarioSearch,
  written: WrittenResult,
): Promise<CheckedExploration> {
  const { suggestInvariant } = await import('./suggest-invariant.ts');
  const exploration = await openSearch(base, server, search, written);
  return { ...exploration, suggestedInvariant: await suggestInvariant(base, server) };
}

async function searchAll(
  base: BaseScenario,
  server: DatabaseServer,
  search: ScenarioSearch,
  written: WrittenResult,
): Promise<CheckedExploration> {
  const { conditions } = search;
  const writtenFailure = await showWrittenViolation(base, server, search, written);
  const writtenExample = writtenFailure?.counterexample ?? null;
  const searchOptions = writtenFailure ? afterWrittenViolation(search, writtenFailure) : search.ordinary;
  const hasConditions = chooseConditions(base.scenario, conditions).conditions.length > 0;
  const sharedReplies = hasConditions ? new SharedReplies() : undefined;
  let earlier: Exploration | undefined;
  const searchOrdinary = async (maxDepth: number | undefined, onStart?: ExploreOptions['onStart']) => {
    const options = { ...searchOptions, maxDepth, onStart, sharedReplies, avoidsTies: true };
    earlier = await (earlier?.deepen?.(options) ?? conditions.search(base, server, options));
    return { ...earlier, written, counterexample: chooseShorter(earlier.counterexample, writtenExample) };
  };
  if (!hasConditions) return searchOrdinary(conditions.maxDepth);
  const { exploreWithConditions } = await import('./explore-conditions.ts');
  return exploreWithConditions(searchOrdinary, server, { ...conditions, sharedReplies });
}

/** Reports the written steps as the first counterexample. Returns null if no violation of theirs counts. */
async function showWrittenViolation(
  base: BaseScenario,
  server: DatabaseServer,
  search: ScenarioSearch,
  written: WrittenResult,
): Promise<Exploration | null> {
  const { signal, programs } = search.written;
  if (written.violations.every(({ excuse }) => excuse) || signal.aborted) return null;
  const soFar = await openSearch(base, server, search, written);
  const counterexample = violatedInvariants(soFar).length > 0 ? await toWrittenExample(base, server, programs) : null;
  if (!counterexample) return null;
  await search.ordinary.onFirstCounterexample?.({ ...soFar, counterexample });
  return { ...soFar, counterexample };
}

/**
 * The verdict is settled, so unless the user has set a budget, the search ends early. A deliberate bug gets all of depth 1,
 * because its fault table is the point of the search.
 */
function afterWrittenViolation(
  { ordinary, hasOwnBudget }: ScenarioSearch,
  { expected }: Exploration,
): StatelessOptions {
  const { withoutViolation, beyondFirstDepth } = limits.explore.schedulesAfterWrittenViolation;
  const isEnough = ({ depth = 1, executedSchedules, foundViolation }: Progress) => {
    if (hasOwnBudget) return false;
    if (expected === 'holds' && !foundViolation) return executedSchedules >= withoutViolation;
    return depth > 1 && executedSchedules >= beyondFirstDepth;
  };
  return {
    ...ordinary,
    onFirstCounterexample: undefined,
    shouldStop: async (progress) => (await ordinary.shouldStop(progress)) || isEnough(progress),
  };
}

/**
 * Compares the operations, because one written step may stand for any amount of work. The search wins a tie, and also if
 * it shows a violation that the written steps do not.
 */
function chooseShorter(found: Counterexample | null, written: Counterexample | null): Counterexample | null {
  if (!found || !written) return found ?? written;
  if (found.violated.some((invariant) => !written.violated.includes(invariant))) return found;
  const countOperations = ({ run: { trace } }: Counterexample) => {
    const drainIndex = trace.findIndex(({ kind }) => kind === 'drain-began');
    return eventsOf(drainIndex < 0 ? trace : trace.slice(0, drainIndex), 'operation').length;
  };
  return countOperations(found) <= countOperations(written) ? found : written;
}

async function explainCounterexample(found: CheckedExploration, server: DatabaseServer): Promise<CheckedExploration> {
  if (!found.counterexample) return found;
  const counterexample = found.exceededLimit
    ? found.counterexample
    : await reviewSettings(await checkTies(found.counterexample, server), found.base, server);
  // Most lessons have only built-in programs, and need not load the explanations.
  const hasUserCode = found.codeSites.length > 0 || found.scenario.processes.some(({ module }) => module);
  if (!hasUserCode || counterexample.blamedResets?.length) return { ...found, counterexample };
  const { findCause } = await import('./cause/find-cause.ts');
  return { ...found, counterexample, cause: findCause(counterexample.run, found) };
}

async function runWrittenSteps(base: BaseScenario, server: DatabaseServer, options: WrittenOptions) {
  let needsIdCheck = false;
  const written = await checkWrittenSteps(base, server, {
    ...options,
    onRun: (run) => {
      needsIdCheck = mayLackEventIds(run);
    },
  });
  if (needsIdCheck && base.scenario.processes.length > 0) await checkEventIds(base, server, options);
  return written;
}

async function checkEventIds(base: BaseScenario, server: DatabaseServer, options: WrittenOptions): Promise<void> {
  const missing = await findMissingEventIds(base, server, options);
  if (missing.length > 0) throw new SetupAborted(describeMissingIds(missing, currentLanguage()));
}

/**
 * A search runs a generated scenario. If PostgreSQL rejects it, this reruns the original so that the error has the
 * correct line number.
 */
async function withOriginalLineNumbers<T>(search: Promise<T>, base: BaseScenario, server: DatabaseServer): Promise<T> {
  try {
    return await search;
  } catch (error) {
    if (error instanceof AddedPartitionUsed)
      throw new UsageError(exploreMessages().addedPartitionNotExplored(base.scenario.id));
    if (error instanceof InvalidSqlFound) {
      const original = new InvalidSqlFound(error.found, withBranchCode(base.scenario, selectedBranch(base)));
      original.schedule = error.schedule;
      throw original;
    }
    if (error instanceof ScenarioFailed)
      await runBranch(base.scenario, selectedBranch(base), server, { variant: base.variant ?? undefined });
    throw error;
  }
}

/** Fills in defaults for the limits that the user did not set. */
export function resolveBound(wanted: ChosenBound): FaultBound {
  const { faults = defaultSearchFaults, crashes } = wanted;
  const maxFaults = wanted.maxFaults ?? Math.max(1, crashes ?? 0);
  const maxCrashes = Math.min(crashes ?? maxFaults, maxFaults);
  return { faults, maxFaults: faults.length === 0 ? 0 : maxFaults, crashes: maxCrashes };
}

/** The variants that run, or the scenario's id if it has none. */
export function exploredName({ scenario, variant }: BaseScenario): string {
  const names = scenario.processes.flatMap((process) => {
    if (process.module) return `${process.module.isEntry ? 'service' : 'module'} ${process.module.name}`;
    // Inline code has no variants to tell apart.
    return isInlineProgram(process.program) ? [] : process.variant;
  });
  const declaredVariants = [...new Set(names)].join(', ');
  return variant ?? (declaredVariants || scenario.id);
}
