import type { InvariantVerdict } from '../../common/model/names.ts';
import { type LoggedError, ModuleFailed, type UncaughtError } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { combineVerdicts, decideVerdict, type Verdict } from '../../common/model/verdict.ts';
import { type DatabaseServer, EngineBroken, LimitExceeded } from '../../servers/postgres/database.ts';
import type { ErrorSite } from '../../servers/postgres/error-site.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import { matchesBuiltIn } from '../invariants/matches-built-in.ts';
import type { NamedVerdict } from '../invariants/registry.ts';
import type { StepAnswer } from '../invariants/violations/checked-run.ts';
import { expectedViolationsFor } from '../scenario/expectation.ts';
import { type BranchSpec, endsWithDrain, type Scenario, type Step } from '../scenario/scenario.ts';
import { branchInVariant, findBaselineVariant } from '../scenario/variants.ts';
import type { TraceEvent } from '../trace/event.ts';
import { isOptionalOperation } from '../trace/external-handler.ts';
import type { SessionHistory } from '../trace/session-history.ts';
import type { WorldState } from '../trace/world-state.ts';
import { ExpectationChecker } from './expectations/expectation-checker.ts';
import { checkExternalHandlers } from './external-handler/built-in-reference.ts';
import { ProgramStopped } from './external-handler/program-stopped.ts';
import { RunMask } from './external-handler/run-mask.ts';
import { findListings } from './listings/find-listings.ts';
import { type CodeTrace, traceCode } from './listings/trace-code.ts';
import { type ErrorNote, type Hint, Recorder, type Statement } from './recorder.ts';
import { SessionLog } from './session-log.ts';
import { queryAfterEachStep } from './step-answers.ts';
import { StepRunner } from './step-runner.ts';
import type { RunWarning, UnusedSetting } from './warnings/run-warning.ts';
import { WarningCollector } from './warnings/warning-collector.ts';
import { resolveSchema } from './world/databases.ts';
import { estimateRebalance } from './world/group-waits.ts';
import { World } from './world/world.ts';

export interface CheckedInvariant {
  readonly name: string;
  readonly verdict: InvariantVerdict;
  /** False if the invariant applies only to programs that claim it, and no program in this run does. */
  readonly applies: boolean;
  /**
   * Whether the run is inconclusive unless this invariant is exercised. A deliberately buggy variant only has to
   * exercise the invariants that it is expected to violate.
   */
  readonly needed: boolean;
  /** Whether the scenario expects a violation. */
  readonly expectsViolation: boolean;
  readonly evidence: NamedVerdict['evidence'];
  /** How many pieces of evidence were left out. */
  readonly furtherEvidence: number;
  readonly reason?: NamedVerdict['reason'];
  readonly columns?: NamedVerdict['columns'];
}

/** The result of running one scenario branch. */
export interface Run {
  readonly branch: BranchSpec;
  readonly variant: string | null;
  readonly trace: readonly TraceEvent[];
  /** The final state of the databases and Kafka. */
  readonly world: WorldState;
  readonly invariants: readonly CheckedInvariant[];
  readonly verdict: Verdict;
  readonly notes: readonly ErrorNote[];
  readonly hints?: readonly Hint[];
  /** Recorded only with `withWarnings`, like the next one. */
  readonly warnings?: readonly RunWarning[];
  /** The `effectKey` of each step that had an effect. */
  readonly effectiveSteps?: ReadonlySet<string>;
  /** The author's settings that made no difference in a failed run. Recorded only with `explainsSettings`. */
  readonly unusedSettings?: readonly UnusedSetting[];
  /** What may explain a failed run, although it is true to Kafka. Recorded only with `withWarnings`. */
  readonly surprises?: readonly LocalText[];
  /** The errors that crashed a module, if any. They fail the run. */
  readonly uncaughtErrors?: readonly UncaughtError[];
  readonly loggedErrors?: readonly LoggedError[];
  /** What was running when the run stopped early. */
  readonly stopSite?: ErrorSite;
  /** The history of open transactions. Recorded only with `withPicture`. */
  readonly sessions?: SessionHistory;
  /**
   * The invariant query results per step. Recorded only with `forReport`, if a custom invariant is violated.
   */
  readonly stepAnswers?: readonly StepAnswer[];
  /** Recorded only with `forReport`. */
  readonly code?: CodeTrace;
}

export interface RunOptions {
  /** Overrides the variant of the scenario's processes. */
  readonly variant?: string | undefined;
  /** Called before the first step. */
  readonly onStart?: (world: World) => void;
  /** Replaces the branch's steps. Each is requested after the previous one ran, so it can depend on the result. */
  readonly chooseSteps?: (world: World) => Iterable<Step>;
  /** Called after the last step, before the messages still in flight are delivered. */
  readonly onLastStepEnded?: ((world: World) => void) | undefined;
  /** Also records the data for the diagram, so that the run's JSON trace includes it. */
  readonly withPicture?: boolean;
  /**
   * Finds the line of code behind each operation, and reruns the branch to find the exact step at which a
   * custom invariant was violated. Defaults to `withPicture`.
   */
  readonly forReport?: boolean;
  /** Looks for steps that do not act as on the real thing. */
  readonly withWarnings?: boolean;
  readonly onStatement?: (statement: Statement) => void;
  /** Called for each event, with the state after it. */
  readonly onEvent?: (event: TraceEvent, world: WorldState) => void;
}

/**
 * Resets `server` and runs one branch of `scenario` on it.
 * @throws StepRefused if the PostgreSQL engine does not support a step.
 * @throws ScenarioFailed if PostgreSQL rejects a schema, a seed row or an invariant query.
 * @throws SetupStopped if creating a database exceeds a limit or crashes PostgreSQL.
 */
export async function runBranch(
  scenario: Scenario,
  declaredBranch: BranchSpec,
  server: DatabaseServer,
  {
    variant,
    onStart,
    chooseSteps = ({ options }) => options.branch.steps,
    onLastStepEnded,
    onEvent,
    onStatement,
    withPicture = false,
    forReport = withPicture,
    withWarnings = false,
  }: RunOptions = {},
): Promise<Run> {
  const branch = branchInVariant(declaredBranch, variant);
  const { databases = scenario.databases } = branch;
  const sessions = withPicture
    ? new SessionLog(databases.map((spec) => resolveSchema(spec, scenario.processes, variant).sql))
    : null;
  const mask = RunMask.forScenario(scenario);
  const observers = mask?.maskObservers({ onEvent, onStatement }) ?? { onEvent, onStatement };
  const recorder = new Recorder(branch, observers.onEvent, observers.onStatement, sessions);
  const world = await World.create({ scenario, branch, variant, server, recorder });
  onStart?.(world);
  const defaultVariant = findBaselineVariant(scenario, variant);
  const checker = new ExpectationChecker(recorder, {
    variant,
    defaultVariant,
    finalViolations: branch.end.violates,
    hasVariantSteps: branch !== declaredBranch,
    comparesByType: Boolean(scenario.challenge),
    estimateRebalance: (group) => estimateRebalance(world, group),
  });
  const collector = withWarnings ? new WarningCollector(world) : undefined;
  const runner = new StepRunner(world, checker, collector);
  const completion = await runToCompletion(scenario, branch, world, runner, chooseSteps(world), onLastStepEnded)
    .finally(() => world.close())
    .catch(completeFailure);
  const isComplete = completion !== 'stopped';
  if (isComplete) {
    collector?.afterRun();
    recorder.emit(world.describeEnd());
    checker.checkState(completion === 'complete' ? branch.end : { ...branch.end, violates: null });
  }
  const expectedViolations = expectedViolationsFor(branch.end.violates, variant);
  const isListedInViolates = variant !== undefined && Object.hasOwn(branch.end.violates?.byVariant ?? {}, variant);
  const isBuggyVariant = isListedInViolates && variant !== defaultVariant && expectedViolations.length > 0;
  const isFixChallenge = scenario.challenge?.kind === 'fix';
  // The starter code of a challenge may do almost nothing. Grading requires a solution to exercise every invariant.
  const mayLeaveUnexercised = isBuggyVariant || isFixChallenge;
  const invariants = recorder.monitor
    .verdicts()
    .map((invariant) => (isComplete ? invariant : partialVerdict(invariant, recorder)))
    .map((invariant): CheckedInvariant => {
      const isExpected = expectedViolations.includes(invariant.name);
      return {
        ...invariant,
        needed: invariant.applies && (isExpected || !mayLeaveUnexercised),
        expectsViolation: isExpected,
      };
    });
  const handlerVerdicts = isComplete ? await checkExternalHandlers(world) : [];
  for (const verdict of handlerVerdicts) invariants.push({ ...verdict, needed: false, expectsViolation: false });
  const violatedCustomInvariants = branch.customInvariants.filter(
    ({ name, when }) =>
      !when && invariants.some((invariant) => invariant.name === name && invariant.verdict === 'violated'),
  );
  const needsRerun =
    forReport &&
    violatedCustomInvariants.length > 0 &&
    !scenario.processes.some(({ externalHandler }) => externalHandler);
  const run: Run = {
    branch,
    variant: variant ?? defaultVariant ?? null,
    trace: recorder.events,
    world: recorder.monitor.world,
    invariants,
    verdict: runVerdict(recorder.events, invariants),
    ...reportUncaught(recorder),
    ...(recorder.loggedErrors.length > 0 && { loggedErrors: recorder.loggedErrors }),
    notes: recorder.notes,
    hints: recorder.hints,
    ...(collector && {
      warnings: collector.warnings,
      effectiveSteps: collector.effectiveSteps,
      surprises: collector.listSurprises(),
    }),
    ...(runner.stopSite && { stopSite: runner.stopSite }),
    ...(sessions && { sessions: sessions.history }),
    ...(forReport && {
      code: await traceCode(findListings(scenario, branch, variant), recorder.events, recorder.monitor.world),
    }),
    ...(needsRerun && {
      stepAnswers: await queryAfterEachStep({ scenario, branch, variant, server }, violatedCustomInvariants),
    }),
  };
  return mask?.maskResult(run) ?? run;
}

/**
 * Returns `invariants-skipped` if an open transaction prevented the final invariant queries, and `stopped` if
 * PostgreSQL or an external handler became unusable.
 */
async function runToCompletion(
  { databases, processes }: Scenario,
  branch: BranchSpec,
  world: World,
  runner: StepRunner,
  chosenSteps: Iterable<Step>,
  onLastStepEnded: RunOptions['onLastStepEnded'],
): Promise<'complete' | 'invariants-skipped' | 'stopped'> {
  try {
    for (const step of chosenSteps) await runner.run(step);
    onLastStepEnded?.(world);
    await runner.finish(endsWithDrain(branch));
    await world.verifyTables();
    return (await world.queryInvariants('end')) ? 'complete' : 'invariants-skipped';
  } catch (error) {
    // If built-in SQL alone crashes PostgreSQL, that is our bug: rethrow.
    const hasUserSql =
      branch.customInvariants.length > 0 ||
      processes.some((spec) => spec.externalHandler || spec.module || spec.programOptions.code !== undefined) ||
      databases.some(({ schema }) => schema.kind === 'custom') ||
      branch.steps.some(({ action }) => action === 'sql');
    const stopsRun =
      error instanceof ProgramStopped ||
      error instanceof LimitExceeded ||
      error instanceof ServerUnavailable ||
      (error instanceof EngineBroken && hasUserSql);
    if (!stopsRun) throw error;
    runner.stop(error);
    return 'stopped';
  }
}

async function completeFailure(error: unknown): Promise<never> {
  throw error instanceof ModuleFailed ? await error.complete() : error;
}

function reportUncaught({ uncaughtErrors: errors }: Recorder): Pick<Run, 'verdict' | 'uncaughtErrors'> | null {
  const uncaughtErrors = errors.filter((error) => error === errors.find(({ id }) => id === error.id));
  return errors.length === 0 ? null : { verdict: 'not-as-expected', uncaughtErrors };
}

/** In a run that stopped early, only a violation that later events cannot repair counts. */
function partialVerdict<V extends NamedVerdict>(invariant: V, { monitor }: Recorder): V {
  if (invariant.verdict === 'violated' && monitor.checkTimeOf(invariant.name) === 'always') return invariant;
  return { ...invariant, verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
}

/** Whether the run had any invariant or expectation to check. */
export function hasChecks(trace: readonly TraceEvent[], invariants: readonly CheckedInvariant[]): boolean {
  // Correct rows alone do not rule out lost or duplicated events.
  return invariants.some(({ name }) => name !== matchesBuiltIn) || trace.some(({ kind }) => kind === 'expectation');
}

function leavesRunIncomplete(event: TraceEvent): boolean {
  if (event.kind === 'fault-unfired' || event.kind === 'step-skipped') return !isOptionalOperation(event);
  return event.kind === 'run-stopped';
}

/** Whether a step or a fault could not take place, or a limit ended the run. */
export function isCutShort(trace: readonly TraceEvent[]): boolean {
  return trace.some(leavesRunIncomplete);
}

export function runVerdict(trace: readonly TraceEvent[], invariants: readonly CheckedInvariant[]): Verdict {
  const hasUnmetExpectation = trace.some(
    (event) => event.kind === 'program-failed' || (event.kind === 'expectation' && !event.met),
  );
  const hasSteps = trace.some(({ kind }) => kind === 'step-began');
  const hasUnexercisedInvariant = invariants.some(({ verdict, needed }) => verdict === 'not-exercised' && needed);
  return decideVerdict({
    hasFailure: hasUnmetExpectation || invariants.some(hasUnexpectedVerdict),
    wasCutShort: isCutShort(trace),
    hasChecked: hasSteps && hasChecks(trace, invariants) && !hasUnexercisedInvariant,
  });
}

function hasUnexpectedVerdict({ verdict, expectsViolation }: CheckedInvariant): boolean {
  if (verdict === 'not-exercised') return false;
  const isViolated = verdict === 'violated';
  return isViolated !== expectsViolation;
}

/** The run as it would be if the scenario declared its invalid SQL. */
export function acceptingInvalidSql(run: Run): Run {
  const trace = run.trace.filter((event) => event.kind !== 'expectation' || !event.isInvalidSql);
  return trace.length === run.trace.length ? run : { ...run, trace, verdict: runVerdict(trace, run.invariants) };
}

/** The worst verdict of any branch. */
export function overallVerdict(runs: readonly Run[]): Verdict {
  return combineVerdicts(runs.map(({ verdict }) => verdict));
}
