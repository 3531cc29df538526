import { platform } from '#platform';
import { defaultSearchFaults, type SearchFault } from '../../common/model/fault.ts';
import type { Language } from '../../common/model/text.ts';
import type { Exploration, Progress } from '../../explore/exploration.ts';
import { explore } from '../../explore/explore.ts';
import type { SubtestProgress } from '../../explore/explore-conditions.ts';
import { defaultBudget } from '../../explore/explore-defaults.ts';
import { type CheckedExploration, listOpenConditions } from '../../explore/report/checked.ts';
import type { CounterexampleView } from '../../explore/report/first-example.ts';
import { judgeExploration } from '../../explore/report/verdict.ts';
import { type ExplorationView, explorationView, firstCounterexampleView } from '../../explore/report/view.ts';
import { baseToExplore, exploredName, resolveBound, searchScenario } from '../../explore/search-scenario.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import { expectedViolationsFor } from '../../simulator/scenario/expectation.ts';
import { scenarioVariants, type VariantInfo } from '../../simulator/scenario/variants.ts';
import type { PlaygroundContext } from './context.ts';
import { withExplainedErrors } from './execute-spec.ts';
import type { RunSpec } from './run-spec.ts';
import { loadSource } from './source.ts';

export type SearchTarget = Pick<RunSpec, 'source' | 'variant' | 'branch'>;

/** The flags of `explore` with the same names. */
export interface SearchOptions {
  readonly faults: readonly SearchFault[];
  readonly maxFaults: number;
  readonly processes: number;
  readonly quick?: boolean;
  readonly thorough?: boolean;
  /** The maximum number of schedules to run in each search. */
  readonly budget: number;
}

export interface SearchProgress extends Progress {
  /** Set while a condition is tested. */
  readonly subtest?: SubtestProgress | undefined;
  readonly isShortening?: true;
  readonly firstCounterexample?: Readonly<Record<Language, CounterexampleView>>;
}

export interface SearchResult {
  /** `open` means that the search was inconclusive, or missed a deliberate bug. */
  readonly verdict: 'holds' | 'breaks' | 'open';
  /** What interrupted the search or the shrinking of its counterexample. */
  readonly endedBy: 'stop' | 'budget' | null;
  /** The report in every language, so that switching languages needs no new search. */
  readonly report: Readonly<Record<Language, ExplorationView>>;
  /** The shortest counterexample, as the scenario that `explore --save` writes. */
  readonly counterexample: string | null;
  /** A buggy variant to suggest next if no violation was found. */
  readonly buggyVariant: Pick<VariantInfo, 'name' | 'summary'> | null;
}

/** The interval between progress reports. Stop requests are checked after each report. */
const progressMilliseconds = 80;

/** This variant fails without any fault, so it does not show the effect of faults. */
const variantFailingWithoutFaults = 'no-inbox';

/**
 * Runs `explore` for the page. If aborted, returns the partial result.
 * @throws UsageError or SetupAborted if the scenario cannot be explored.
 */
export async function search(
  { source, variant, branch, processes, budget, faults, maxFaults, quick, thorough }: SearchTarget & SearchOptions,
  context: PlaygroundContext<SearchProgress>,
): Promise<SearchResult> {
  const { signal } = context;
  const target = { processes, ...(variant !== null && { variant }), ...(branch !== null && { branch }) };
  const loaded = loadSource(source, context.lang);
  const base = baseToExplore(loaded, target);
  const { server } = await context.engine({ withoutScenarioTimeout: true });
  let latestProgress: SearchProgress = { executedSchedules: 0, states: 0, foundViolation: false };
  let reportedAt = Number.NEGATIVE_INFINITY;
  const shouldStop = async (progress: Progress) => {
    latestProgress = { ...latestProgress, ...progress };
    if (platform.host.milliseconds() - reportedAt >= progressMilliseconds) {
      context.onProgress(latestProgress);
      await platform.host.nextTurn();
      reportedAt = platform.host.milliseconds();
    }
    return signal.aborted || progress.executedSchedules >= budget;
  };
  const onShorten = () => context.onProgress({ ...latestProgress, foundViolation: true, isShortening: true });
  const onFirstCounterexample = (soFar: CheckedExploration) => {
    const firstCounterexample = { en: firstCounterexampleView(soFar, 'en'), ru: firstCounterexampleView(soFar, 'ru') };
    latestProgress = { ...latestProgress, foundViolation: true, firstCounterexample };
    context.onProgress(latestProgress);
  };
  const options = { bound: resolveBound({ faults, maxFaults }), shouldStop, signal, onFirstCounterexample, onShorten };
  // The page sends every option, so only one that the user changed excludes a written fault.
  const chosen = {
    faults: String(faults) === String(defaultSearchFaults) ? undefined : faults,
    maxFaults: maxFaults === 1 ? undefined : maxFaults,
  };
  const onSubtest = (subtest: SubtestProgress | undefined) => {
    latestProgress = { ...latestProgress, subtest };
  };
  const programs = new Map();
  const exploration = await withExplainedErrors(
    searchScenario(base, server, {
      ordinary: { ...options, programs },
      written: { chosen, programs, signal },
      hasOwnBudget: thorough === true || budget > defaultBudget.schedules,
      conditions: {
        search: explore,
        isOrdered: true,
        hasOrderedSubtests: true,
        programs,
        quick,
        thorough,
        signal,
        shouldStop,
        onSubtest,
        onFirstFailure: onFirstCounterexample,
      },
    }),
    loaded,
  );
  const { counterexample } = exploration;
  const unfinished = listOpenConditions(exploration).flatMap((result) => result.unfinished ?? []);
  const complete = exploration.complete && unfinished.length === 0;
  const searches = [exploration, ...unfinished.flatMap((subtest) => subtest.exploration ?? [])];
  const name = exploredName(base);
  const verdict = searchVerdict(exploration);
  const shownExploration = 'lesson' in source ? withoutAuthorHints(exploration) : exploration;
  let endedBy: 'stop' | 'budget' | null = null;
  const hasViolation = Boolean(counterexample) || verdict === 'breaks';
  if (signal.aborted && (hasViolation || !complete)) endedBy = 'stop';
  else if (searches.some((result) => !result.complete && result.executedSchedules >= budget)) endedBy = 'budget';
  return {
    verdict,
    endedBy,
    report: { en: explorationView(name, shownExploration, 'en'), ru: explorationView(name, shownExploration, 'ru') },
    counterexample: counterexample?.text ?? null,
    buggyVariant: verdict === 'holds' ? findBuggyVariant(exploration) : null,
  };
}

/** Removes hints about editing the scenario, because a student who views a lesson has no file to edit. */
function withoutAuthorHints(exploration: CheckedExploration): CheckedExploration {
  return { ...exploration, actors: exploration.actors.map((actor) => ({ ...actor, hints: [] })) };
}

function searchVerdict(exploration: CheckedExploration): SearchResult['verdict'] {
  const verdict = judgeExploration(exploration);
  if (verdict === 'not-as-expected') return 'breaks';
  return verdict === 'as-expected' && exploration.expected !== 'breaks' ? 'holds' : 'open';
}

/**
 * Picks a buggy variant to suggest. Prefers one that the branch expects to fail, unless it fails even without faults.
 */
function findBuggyVariant({ base: { scenario, variant }, branch }: Exploration): SearchResult['buggyVariant'] {
  const buggyVariants = [
    ...scenarioVariants(scenario),
    ...scenario.processes.flatMap((spec) => programOf(spec).variants),
  ].filter(({ name, correct }) => !correct && name !== variant);
  const expectedToFail = buggyVariants.find(({ name }) => expectedViolationsFor(branch.end.violates, name).length > 0);
  const suggestion =
    expectedToFail && expectedToFail.name !== variantFailingWithoutFaults ? expectedToFail : buggyVariants[0];
  return suggestion ? { name: suggestion.name, summary: suggestion.summary } : null;
}
