import { yieldIfDue } from '../../common/base/event-loop.ts';
import { limits } from '../../common/base/limits.ts';
import { nodeHost } from '../../common/platform/node/host.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { ChoiceOptions } from '../../explore/condition-choice.ts';
import type { Counterexample } from '../../explore/counterexample/counterexample.ts';
import { listUncaughtExamples } from '../../explore/counterexample/failed-module.ts';
import type { ExploreOptions, Progress } from '../../explore/exploration.ts';
import { explore } from '../../explore/explore.ts';
import type { ConditionOptions, SubtestProgress } from '../../explore/explore-conditions.ts';
import { type Budget, defaultBudget, defaultStatelessBudget } from '../../explore/explore-defaults.ts';
import type { FreeRun } from '../../explore/free-run/free-run.ts';
import { encodeReplayToken } from '../../explore/replay.ts';
import { findHandlerBugs } from '../../explore/report/bug-patterns.ts';
import type { ExplorationWithToken } from '../../explore/report/json.ts';
import { createSeededChooser } from '../../explore/search/seeded-chooser.ts';
import { exploredName, resolveBound, searchScenario } from '../../explore/search-scenario.ts';
import { exploreStateless } from '../../explore/stateless/explore-stateless.ts';
import type { ExternalHandlers } from '../../explore/stateless/program-setup.ts';
import { type ChosenBound, toWrittenBase } from '../../explore/written-steps.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { BugPatternKind } from '../../simulator/bug-patterns/bug-patterns.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { SearchWorkers, WorkerSettings } from './workers/search-workers.ts';

export interface SearchSettings extends ChosenBound, Omit<ChoiceOptions, 'isSampled'> {
  /** Set if the search runs on a real server, which cannot restore a saved state. */
  readonly postgres?: string | undefined;
  readonly programs?: ExternalHandlers;
  /** Leaves out the deeper schedules. It needs the systematic search on the embedded PostgreSQL. */
  readonly depth?: number | undefined;
  /** A number of schedules applies to each search, and a duration to all of them together. */
  readonly budget?: Budget | undefined;
  /** The number of random schedules to run instead of a systematic search. */
  readonly sample?: number;
  readonly seed?: number;
  /** Runs the subtests of the conditions on several processes. */
  readonly workerSettings?: WorkerSettings | undefined;
  /** Aborting ends the search with a partial result. */
  readonly signal: AbortSignal;
  readonly onProgress?: (progress: Progress, milliseconds: number, budget: Budget, subtest?: SubtestProgress) => void;
  readonly onShorten?: () => void;
  readonly onFirstDepth?: ConditionOptions['onFirstDepth'];
  readonly onFirstFailure?: ConditionOptions['onFirstFailure'];
  readonly onFirstCounterexample?: ExploreOptions['onFirstCounterexample'];
}

/**
 * An abort also ends the time budget. The grace period starts at the first check after that, so PostgreSQL's startup does
 * not use it up.
 */
function watchDeadline(deadline: number, signal: AbortSignal): () => boolean {
  let noticedAt: number | undefined;
  return () => {
    const now = nodeHost.milliseconds();
    if (now < deadline && !signal.aborted) return false;
    noticedAt ??= now;
    return now - noticedAt >= limits.explore.graceMilliseconds;
  };
}

async function openWorkers(settings: SearchSettings): Promise<SearchWorkers | undefined> {
  const { workerSettings, budget = defaultBudget, signal } = settings;
  if (!workerSettings || workerSettings.count === 1) return undefined;
  const { SearchWorkers } = await import('./workers/search-workers.ts');
  const maxSchedules = 'schedules' in budget ? budget.schedules : Number.POSITIVE_INFINITY;
  return new SearchWorkers(workerSettings, { bound: resolveBound(settings), maxSchedules }, signal);
}

/** Explores one variant within its budget. */
export async function searchSchedules(
  base: BaseScenario,
  server: DatabaseServer,
  settings: SearchSettings,
): Promise<Omit<ExplorationWithToken, 'replay'>> {
  const { sample: sampleSize, seed = 1, signal, onProgress, onFirstCounterexample, onShorten = () => {} } = settings;
  const programs: ExternalHandlers = settings.programs ?? new Map();
  const isStateless = programs.size > 0 || settings.postgres !== undefined;
  const fallbackBudget = isStateless ? defaultStatelessBudget : defaultBudget;
  const budget = sampleSize === undefined ? (settings.budget ?? fallbackBudget) : { schedules: sampleSize };
  const startedAt = nodeHost.milliseconds();
  const workers = await openWorkers(settings);
  let subtest: SubtestProgress | undefined;
  const stopAt = (limit: Budget) => async (progress: Progress) => {
    onProgress?.(progress, nodeHost.milliseconds() - startedAt, limit, subtest);
    await yieldIfDue();
    workers?.poll();
    if (signal.aborted) return true;
    return 'schedules' in limit
      ? progress.executedSchedules >= limit.schedules
      : nodeHost.milliseconds() - startedAt >= limit.milliseconds;
  };
  const bound = resolveBound(settings);
  const chooser = sampleSize === undefined ? undefined : createSeededChooser(seed);
  const bugPatterns = new Set<BugPatternKind>();
  const onEnd = ({ world: { recorder } }: FreeRun) => {
    for (const { kind } of findHandlerBugs({ trace: recorder.events, world: recorder.monitor.world }))
      bugPatterns.add(kind);
  };
  const deadline = 'milliseconds' in budget ? startedAt + budget.milliseconds : Number.POSITIVE_INFINITY;
  const isOverdue = watchDeadline(deadline, signal);
  const options = {
    isOverdue,
    endsAtLimit: true,
    bound,
    shouldStop: stopAt(budget),
    chooser,
    signal,
    programs,
    onEnd,
    onFirstCounterexample,
    onShorten,
  };
  const { faults, maxFaults, crashes, thorough, quick, depth: maxDepth, onFirstDepth, onFirstFailure } = settings;
  const searching = searchScenario(base, server, {
    ordinary: options,
    hasOwnBudget: settings.budget !== undefined || maxDepth !== undefined || thorough === true,
    written: { chosen: { faults, maxFaults, crashes }, programs, signal, isOverdue },
    conditions: {
      ...options,
      search: isStateless ? exploreStateless : explore,
      isOrdered: !isStateless && !chooser,
      hasOrderedSubtests: !isStateless,
      thorough,
      quick,
      isSampled: chooser !== undefined,
      maxDepth,
      // Only the ordinary search is sampled.
      shouldStop: stopAt(settings.budget ?? fallbackBudget),
      onSubtest: (next) => {
        subtest = next;
      },
      onFirstDepth,
      onFirstFailure,
      delegate: workers?.scheduler,
    },
  });
  const exploration = await (workers?.finish(searching) ?? searching);
  const { counterexample, checklist } = exploration;
  const encode = (example: Counterexample) =>
    encodeReplayToken(example.isWritten ? toWrittenBase(base) : exploration.base, example, programs.size > 0);
  const commands = [...new Set([...programs.values()].map(({ command }) => escapeControlChars(command)))].join(', ');
  const allInvariantsHold = exploration.ends.every(({ violated }) => violated.length === 0);
  const uncaught = (await listUncaughtExamples(exploration, server)).filter(
    ({ error }) => checklist?.ordinaryErrors.includes(error.id) ?? true,
  );
  return {
    name: commands || exploredName(base),
    exploration,
    token: counterexample && encode(counterexample),
    errorTokens: exploration.errors.map(({ example }) => encode(example)),
    uncaught,
    warnings: allInvariantsHold ? [...bugPatterns] : [],
  };
}
