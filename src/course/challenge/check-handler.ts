// Grades an external handler on a fix challenge: first the branches as written, then the challenge's searches and
// its generated inputs.

import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { formatDuration } from '../../common/base/time.ts';
import type { ExternalHandler } from '../../common/model/external-handler.ts';
import { listDeclared } from '../../common/model/instance-name.ts';
import type { Counterexample } from '../../explore/counterexample/counterexample.ts';
import type { Exploration } from '../../explore/exploration.ts';
import { selectedBranch } from '../../explore/free-run/setup.ts';
import { encodeReplayToken } from '../../explore/replay.ts';
import { resolveBound } from '../../explore/search-scenario.ts';
import { exploreStateless } from '../../explore/stateless/explore-stateless.ts';
import { programFailed } from '../../explore/stateless/stateless-search.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { findBugPatterns } from '../../simulator/bug-patterns/bug-patterns.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { SearchResult, SearchStatus } from '../../simulator/report/reporters/search-result.ts';
import { type FixChallenge, listRequiredConditions } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { listFixedParts, whyUnsolvable } from '../../simulator/scenario/handler-challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { type Failure, type GradeOptions, gradeLesson, type LessonGrade } from '../check/grade.ts';
import { checkInputs } from './inputs/check-inputs.ts';
import { planSearches, withNeededTime } from './searches.ts';

export interface HandlerCheckOptions extends GradeOptions {
  /** The maximum number of schedules in each search. */
  readonly budget?: number | undefined;
  /** Aborting stops the shortening of a failing schedule. */
  readonly signal?: AbortSignal;
  /** Called before each schedule of a search, and before a failing one is shortened. */
  readonly onSearch?: (search: SearchResult, budget: number) => void;
}

interface PlannedSearch {
  readonly result: SearchResult;
  readonly base: BaseScenario;
  readonly runsLast: readonly string[];
}

/** Like `gradeLesson`, and then runs the searches if the scenario is a fix challenge. Stops at the first failure. */
export async function checkHandler(
  loaded: LoadedScenario,
  program: ExternalHandler,
  server: DatabaseServer,
  options: HandlerCheckOptions = {},
): Promise<LessonGrade> {
  const { scenario } = loaded;
  const { challenge } = scenario;
  if (challenge?.kind !== 'fix') return gradeLesson(scenario, program, server, options);
  const runs: Run[] = [];
  let grade = await gradeLesson(scenario, program, server, { ...options, onBranch: (run) => runs.push(run) });
  const unsolvable = whyUnsolvable(scenario);
  const consumers = scenario.processes.filter(({ consumer }) => consumer);
  const programs = new Map(consumers.map(({ name }) => [name, program]));
  const searches: SearchResult[] = [];
  let skipsInnerRaces = false;
  for (const { result, base, runsLast } of planHandlerSearches(loaded, challenge, runs)) {
    if (grade.failure || unsolvable) {
      searches.push(result);
      continue;
    }
    const budget = options.budget ?? limits.externalHandler.searchSchedules[result.maxFaults > 0 ? 'faults' : 'race'];
    const exploration = await exploreStateless(base, server, {
      programs,
      bound: { ...resolveBound({ faults: challenge.faults, maxFaults: result.maxFaults }), runsLast },
      ignoresErrors: true,
      signal: options.signal,
      shouldStop: ({ executedSchedules, foundViolation }) => {
        const status = foundViolation ? 'failed' : 'not-run';
        options.onSearch?.({ ...result, status, schedules: executedSchedules }, budget);
        return foundViolation || executedSchedules >= budget;
      },
    });
    const { counterexample, executedSchedules } = exploration;
    searches.push({ ...result, status: determineStatus(exploration), schedules: executedSchedules });
    skipsInnerRaces ||= exploration.skipsInnerRaces;
    grade = { ...grade, schedules: grade.schedules + executedSchedules };
    if (counterexample) grade = withFailure(grade, toFailure(loaded, exploration.base, counterexample));
  }
  if (challenge.inputs && (grade.failure || unsolvable)) searches.push(notRun('inputs'));
  else if (challenge.inputs) {
    const { failure, runCount } = await checkInputs(loaded, challenge.inputs, programs, server, options.signal);
    searches.push({ ...notRun('inputs'), status: failure ? 'failed' : 'passed', schedules: runCount });
    grade = { ...grade, schedules: grade.schedules + runCount };
    if (failure) grade = withFailure(grade, failure);
  }
  searches.push(...listConditions(scenario, challenge));
  const fixedSchemas = listFixedParts(scenario, 'schema').map((part) => part.of);
  return { ...grade, challenge: { searches, unsolvable, fixedSchemas, skipsInnerRaces } };
}

/** Splits each search of the challenge into one without faults and one with them. Those without faults come first. */
function planHandlerSearches(
  { scenario, file }: LoadedScenario,
  challenge: FixChallenge,
  runs: readonly Run[],
): PlannedSearch[] {
  const original = { source: file.text, scenario, file };
  const searchedBranches = scenario.branches.filter(({ name }) => name === null || !challenge.scripted.includes(name));
  const searches = searchedBranches.flatMap((branch) => {
    const run = runs.find((candidate) => candidate.branch.name === branch.name);
    const edited = run ? withNeededTime(original, run) : original;
    const plans = planSearches(challenge, scenario, { ...assertDefined(run ?? runs[0], 'run'), branch });
    return plans.map(({ maxFaults, runsLast, ...counts }): PlannedSearch => {
      const base = { source: edited.source, scenario: edited.scenario, branch: branch.name, variant: null, ...counts };
      const result: SearchResult = {
        ...notRun('faults'),
        branch: branch.name,
        instances: countInstances(base),
        maxFaults: challenge.faults.length > 0 ? maxFaults : 0,
      };
      return { result, base, runsLast };
    });
  });
  return [
    ...searches.map(
      (search): PlannedSearch => ({ ...search, result: { ...search.result, kind: 'race', maxFaults: 0 } }),
    ),
    ...searches.filter(({ result }) => result.maxFaults > 0),
  ];
}

function countInstances({ scenario, processes, instances }: BaseScenario): SearchResult['instances'] {
  const counts = listDeclared(scenario.processes).map(({ name }) => [name, instances?.get(name) ?? processes] as const);
  return Object.fromEntries(counts.filter(([, count]) => count > 1));
}

function notRun(kind: SearchResult['kind']): SearchResult {
  return { kind, branch: null, instances: {}, maxFaults: 0, status: 'not-run', schedules: 0 };
}

/** These runs are generated from the inline code, which an external handler does not have. */
function listConditions(scenario: Scenario, challenge: FixChallenge): SearchResult[] {
  const required = listRequiredConditions(scenario, challenge);
  const reportOrder = ['outages', 'backlog', 'replay', 'duplicates', 'races', 'pauses'] as const;
  return reportOrder
    .filter((condition) => required.includes(condition))
    .map((condition) => notRun(condition === 'outages' ? 'outage' : condition));
}

function determineStatus({ counterexample, ends, stateless, refused, endless, complete }: Exploration): SearchStatus {
  if (counterexample) return 'failed';
  // A violation without a counterexample did not recur in a second run.
  if (stateless?.divergence || ends.some(({ violated }) => violated.length > 0)) return 'diverged';
  if (refused.size > 0) return 'refused';
  if (endless > 0) return 'endless';
  return complete ? 'passed' : 'out-of-budget';
}

function withFailure({ seenIn: _, ...grade }: LessonGrade, failure: Failure): LessonGrade {
  const bugs = findBugPatterns({ trace: failure.run.trace, invariants: failure.violated }).map(({ kind }) => kind);
  return { ...grade, failure, bugs };
}

function toFailure(
  { scenario: original, file }: LoadedScenario,
  base: BaseScenario,
  counterexample: Counterexample,
): Failure {
  const { run, schedule, violated, unavoidable } = counterexample;
  const originalBase = { ...base, source: file.text, scenario: original };
  const writtenCount = selectedBranch(originalBase).steps.length;
  const searchedSteps = selectedBranch(base).steps;
  // A token refers to the steps of the file, which lacks the `advance` that `withNeededTime` adds.
  const steps = schedule.steps.map((step) => {
    const added = 'step' in step && step.step >= writtenCount ? searchedSteps[step.step] : undefined;
    return added?.action === 'advance' ? { yaml: `advance: ${formatDuration(added.milliseconds)}` } : step;
  });
  return {
    kind: violated.includes(programFailed) ? 'program' : 'violation',
    variation: { branch: original.branches.findIndex(({ name }) => name === base.branch) },
    run,
    violated: run.invariants.filter(({ name }) => violated.includes(name) && !unavoidable.includes(name)),
    token: encodeReplayToken(originalBase, { schedule: { ...schedule, steps }, violated }, true),
  };
}
