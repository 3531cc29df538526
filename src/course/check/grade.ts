import { assertDefined } from '../../common/base/assert.ts';
import { type ExternalHandler, externalHandlerVariantName } from '../../common/model/external-handler.ts';
import type { Fault } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type BugPatternKind, findBugPatterns } from '../../simulator/bug-patterns/bug-patterns.ts';
import { extractDeliveries } from '../../simulator/bug-patterns/deliveries.ts';
import { reliesOnSelect } from '../../simulator/bug-patterns/detectors.ts';
import { casesWithEveryFault } from '../../simulator/catalog/check-lessons.ts';
import { canBuiltInRun } from '../../simulator/engine/external-handler/built-in-reference.ts';
import { type CheckedInvariant, type Run, runBranch } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import { matchesBuiltIn } from '../../simulator/invariants/matches-built-in.ts';
import type { SearchResult } from '../../simulator/report/reporters/search-result.ts';
import {
  replacedProgram,
  withBuiltInHandlers,
  withExternalHandlers,
} from '../../simulator/scenario/external-handlers.ts';
import { isSolvedByHandler, type Unsolvable } from '../../simulator/scenario/handler-challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { autocommitVariations } from './autocommit-variations.ts';
import { findRunDivergence, type RunDivergence } from './run-divergence.ts';
import {
  applyVariation,
  extraVariations,
  isUnchanged,
  lastStepVariations,
  retryVariations,
  runsProcess,
  singleFaultVariations,
  type Variation,
} from './variations.ts';

export interface LessonGrade {
  /** The first schedule that the program did not pass; null if it passed the lesson. */
  readonly failure: Failure | null;
  /** The bugs found in the failing schedule, or in any schedule if none failed. */
  readonly bugs: readonly BugPatternKind[];
  /** For a passed lesson, the variation in which each of `bugs` first appears. */
  readonly seenIn?: readonly Variation[];
  readonly schedules: number;
  /** Why some rows were not compared with those of the built-in variant. */
  readonly notCompared?: CheckedInvariant;
  readonly challenge?: ChallengeSearches;
}

export interface ChallengeSearches {
  readonly searches: readonly SearchResult[];
  /** Set if no search ran for this reason. */
  readonly unsolvable: Unsolvable | null;
  /** The databases whose schema the reference solution changes. The handler gets the starter schema. */
  readonly fixedSchemas: readonly string[];
  /** Whether a search left out races that happen inside a single statement. */
  readonly skipsInnerRaces: boolean;
}

export interface Failure {
  /**
   * Why the program did not pass:
   * - `violation`: it violated an invariant that the built-in consumer satisfies;
   * - `program`: it exited, did not respond or could not continue;
   * - `no-start`: like `program`, but before any fault and before its first response;
   * - `stopped`: PostgreSQL became unusable, so there is no verdict;
   * - `not-judged`: no invariant checked any of its outcomes.
   */
  readonly kind: 'violation' | 'program' | 'no-start' | 'stopped' | 'not-judged';
  readonly variation: Variation;
  readonly run: Run;
  readonly violated: readonly CheckedInvariant[];
  /** Set if a second run did not fail in the same way. */
  readonly divergence?: RunDivergence | null;
  /** The replay token of a schedule that a search found. `variation` is then only its branch. */
  readonly token?: string;
}

export interface GradeOptions {
  /** The default is `lesson`. A `file` is the user's own scenario. */
  readonly kind?: 'lesson' | 'test-case' | 'file';
  /** Reruns each branch with each fault at each operation. */
  readonly everyFault?: boolean | undefined;
  /** The faults that can hit an operation, for `everyFault` and for the test case `each-fault`. */
  readonly faultsOf?: (operation: Operation) => readonly Fault[];
  /** Whether the program has already answered in another lesson. */
  readonly hasStarted?: boolean;
  /** Called before each schedule. `plannedCount` grows as the runs reveal which statements the program sends. */
  readonly onSchedule?: (finishedCount: number, plannedCount: number) => void;
  /** Called with the run of each branch as written. */
  readonly onBranch?: (run: Run) => void;
}

/** Runs a lesson with `program` as its consumers, and stops at the first failure. Errors from `runBranch` propagate. */
export async function gradeLesson(
  lesson: Scenario,
  program: ExternalHandler,
  server: DatabaseServer,
  options: GradeOptions = {},
): Promise<LessonGrade> {
  const { kind = 'lesson', hasStarted, onSchedule } = options;
  const replacedProcesses = lesson.processes.filter((process) => process.program === replacedProgram(lesson.processes));
  const withHandler = withExternalHandlers(lesson, new Map(replacedProcesses.map(({ name }) => [name, program])));
  const unchangedVariations = lesson.branches.map((_, branch): Variation => ({ branch }));
  let keylessVariations = unchangedVariations.filter(
    ({ branch }) => kind === 'lesson' && usesKeylessTables(lesson, branch),
  );
  const queue = unchangedVariations.filter((variation) => !keylessVariations.includes(variation));
  const firstVariationByBug = new Map<BugPatternKind, Variation>();
  const unchangedRuns: Pick<Failure, 'variation' | 'run'>[] = [];
  let schedules = 0;
  const summary = () => ({ schedules, ...findNotCompared(unchangedRuns) });
  while (queue.length > 0) {
    const variation = assertDefined(queue.shift(), 'variation');
    onSchedule?.(schedules, schedules + queue.length + 1);
    const run = await runVariation(withHandler, variation, server);
    schedules++;
    const failure = await findFailure(withHandler, variation, run, server);
    const bugs = findBugPatterns({ trace: run.trace, invariants: failure?.violated ?? [] }).map(
      (pattern) => pattern.kind,
    );
    if (isUnchanged(variation)) {
      unchangedRuns.push({ variation, run });
      options.onBranch?.(run);
    }
    if (failure?.kind === 'stopped') return { failure, bugs, ...summary() };
    const isFirstRun = !hasStarted && schedules === 1;
    if (failure?.kind === 'program' && isFirstRun && failsAtOnce(run))
      return { failure: { ...failure, kind: 'no-start' }, bugs: [], schedules };
    if (failure) {
      const secondRun = await runVariation(withHandler, variation, server);
      const divergence = summarizeResult(secondRun) === summarizeResult(run) ? null : findRunDivergence(run, secondRun);
      return { failure: { ...failure, divergence }, bugs, ...summary() };
    }
    for (const bug of bugs) if (!firstVariationByBug.has(bug)) firstVariationByBug.set(bug, variation);
    if (kind === 'test-case') queue.push(...retryVariations(variation, run));
    if (!isUnchanged(variation)) continue;
    // A correct program relies on the unique key, so only one that relies on a SELECT is tested without that key.
    if (extractDeliveries(run.trace).some(reliesOnSelect)) {
      queue.unshift(...keylessVariations);
      keylessVariations = [];
    }
    queue.push(...planVariations(lesson, variation.branch, run, options));
  }
  const isUncheckedFile = kind === 'file' && !unchangedRuns.some(({ run }) => wasExercised(run));
  const uncheckedRun = isUncheckedFile ? unchangedRuns[0] : undefined;
  const failure = uncheckedRun ? ({ kind: 'not-judged', ...uncheckedRun, violated: [] } as const) : null;
  // A pool may return a broken connection once. It is a bug only if the program never recovers, and a test case catches
  // that.
  firstVariationByBug.delete('no-reconnect');
  return {
    failure,
    bugs: [...firstVariationByBug.keys()],
    ...(firstVariationByBug.size > 0 && { seenIn: [...firstVariationByBug.values()] }),
    ...summary(),
  };
}

function planVariations(lesson: Scenario, branch: number, run: Run, options: GradeOptions): Variation[] {
  const { kind, everyFault, faultsOf = () => [] } = options;
  if (kind === 'test-case')
    return casesWithEveryFault.includes(lesson.id) ? lastStepVariations(branch, run, faultsOf) : [];
  return [
    ...extraVariations(branch, run),
    ...autocommitVariations(lesson, branch, run),
    ...(everyFault ? singleFaultVariations(branch, run, faultsOf) : []),
  ];
}

function runVariation(scenario: Scenario, variation: Variation, server: DatabaseServer): Promise<Run> {
  const processes = scenario.processes.filter(({ name }) => !variation.withDrain?.without.includes(name));
  const branch = applyVariation(assertDefined(scenario.branches[variation.branch], 'branch'), variation);
  return runBranch({ ...scenario, processes }, branch, server);
}

async function findFailure(
  withHandler: Scenario,
  variation: Variation,
  run: Run,
  server: DatabaseServer,
): Promise<Failure | null> {
  const [stop] = eventsOf(run.trace, 'run-stopped');
  if (stop) return { kind: stop.why === 'program' ? 'program' : 'stopped', variation, run, violated: [] };
  if (violatedInvariants(run).length === 0) return null;
  const hasReference = canBuiltInRun(run.invariants) && !isSolvedByHandler(withHandler);
  const reference = hasReference ? await runReference(withHandler, variation, server) : null;
  if (reference?.trace.some(({ kind }) => kind === 'run-stopped'))
    return { kind: 'stopped', variation, run: reference, violated: [] };
  const violatedByBuiltIn = reference ? violatedInvariants(reference).map(({ name }) => name) : [];
  const violated = violatedInvariants(run).filter(({ name }) => !violatedByBuiltIn.includes(name));
  return violated.length > 0 ? { kind: 'violation', variation, run, violated } : null;
}

/**
 * Runs the variation with the built-in consumer. If that consumer never sends the statement with the added fault, the
 * fault moves to its BEGIN. Returns null if the database engine rejects the steps with that consumer.
 */
async function runReference(withHandler: Scenario, variation: Variation, server: DatabaseServer): Promise<Run | null> {
  const { addedFault } = variation;
  const scenario = withBuiltInHandlers(withHandler);
  try {
    const run = await runVariation(scenario, variation.pausedWrite ? { branch: variation.branch } : variation, server);
    const isUnfired = eventsOf(run.trace, 'fault-unfired').some(
      ({ step, operation }) => step === addedFault?.step && operation === addedFault.operation,
    );
    if (!addedFault || !isUnfired) return run;
    return await runVariation(
      scenario,
      { ...variation, addedFault: { ...addedFault, operation: 'begin', occurrence: 1 } },
      server,
    );
  } catch (error) {
    if (error instanceof StepRefused) return null;
    throw error;
  }
}

function violatedInvariants({ invariants }: Run): CheckedInvariant[] {
  return invariants.filter(({ verdict }) => verdict === 'violated');
}

function findNotCompared(unchangedRuns: readonly Pick<Failure, 'run'>[]): Pick<LessonGrade, 'notCompared'> {
  const notCompared = unchangedRuns
    .flatMap(({ run }) => run.invariants)
    .find(({ name, reason }) => name === matchesBuiltIn && reason);
  return notCompared ? { notCompared } : {};
}

/** Whether the program resolved a record and at least one of the scenario's invariants was exercised. */
function wasExercised({ trace, invariants, world }: Run): boolean {
  const hasResolved = eventsOf(trace, 'concluded').some(
    ({ process, outcome }) =>
      outcome !== 'unknown' && world.processes.get(process)?.variant === externalHandlerVariantName,
  );
  return hasResolved && invariants.some(({ name, verdict }) => name !== matchesBuiltIn && verdict !== 'not-exercised');
}

function summarizeResult(run: Run): string {
  const problems = eventsOf(run.trace, 'program-failed').map(({ problem }) => problem.kind);
  return [...problems, ...violatedInvariants(run).map(({ name }) => name)].join();
}

function failsAtOnce({ trace }: Run): boolean {
  return !trace.some((event) => event.kind === 'concluded' || (event.kind === 'operation' && event.fault !== null));
}

/** The only custom schema in the graded lessons is the one without keys. */
function usesKeylessTables({ processes, databases, branches }: Scenario, branch: number): boolean {
  return processes.some(
    (process) =>
      databases.some(({ name, schema }) => name === process.database && schema.kind === 'custom') &&
      runsProcess(assertDefined(branches[branch], 'branch'), process.name),
  );
}
