import { assert } from '../../common/base/assert.ts';
import { IMPLICIT_COMMIT, type Outcome } from '../../common/model/names.ts';
import { ModuleFailed } from '../../common/model/program-module.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { findStepOperations, unexpectedErrors } from '../../simulator/engine/expectations/step-expectations.ts';
import { type Run, runVerdict } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import type { EvidenceCode } from '../../simulator/invariants/registry.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Schedule, ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { chooseLossRule, type LossRule } from '../free-run/kafka-losses.ts';
import { type RunSetup, runsBuggyVariant } from '../free-run/setup.ts';
import { CachingServerPool } from '../reply-cache/caching-server-pool.ts';
import { findSqlTraits } from '../reply-cache/sql-traits.ts';
import { listViolatedWithoutTies } from './clock-ties.ts';
import { describeRun } from './description.ts';
import { describeFinalState } from './final-state.ts';
import { type GeneratedRun, runGenerated } from './generated-run.ts';
import { interruptsBatch } from './interrupted-batch.ts';
import { scheduleToYaml } from './schedule-yaml.ts';
import { hidesFault, isAdvance, isSlowStep, jumpsOverWork, mergeTicks, omitsInput } from './shrink-rules.ts';

/** A schedule as an ordinary scenario, together with its run. */
export interface Counterexample extends GeneratedRun {
  readonly schedule: Schedule;
  readonly violated: readonly string[];
  readonly faults: number;
  readonly text: string;
  /** Set if these are the scenario's own steps, and not a schedule of the search. */
  readonly isWritten?: true;
  /** Whether it violates nothing if each statement gets a later time; absent if that was not checked. */
  readonly needsTie?: boolean;
  /** The settings in `text` that only the search has added. This key and the next come from `reviewSettings`. */
  readonly addedSettings?: readonly string[];
  readonly blamedResets?: readonly BlamedReset[];
}

/** A group whose `reset` causes a violation that `earliest` would prevent. */
export interface BlamedReset {
  readonly group: string;
  readonly reset: string;
  /** Whether the scenario does not set it. */
  readonly isDefault: boolean;
}

/** The violation that shrinking must preserve. */
export interface Violation {
  readonly invariant: string;
  readonly reason: EvidenceCode | undefined;
  /** Whether it must also occur if each statement gets a later time. */
  readonly isTieFree?: boolean;
}

export interface ViolatingSteps {
  readonly steps: readonly ScheduledStep[];
  readonly violation: Violation;
}

/** In a step's list of expected errors, this marks an operation that succeeds. */
const noError = '-';

type ServerFor = (scenario: Scenario) => DatabaseServer;

/**
 * Whether the violation disappears when correct variants replace the buggy ones. Without this test, shrinking could
 * cause the violation itself, by cutting a script short or removing every process.
 */
async function isCausedByVariant(
  base: BaseScenario,
  schedule: Schedule,
  { invariant }: Violation,
  serverFor: ServerFor,
): Promise<boolean> {
  const corrected = await loadAndRun(
    scheduleToYaml({ ...base, useCorrectVariants: true }, schedule),
    serverFor,
    chooseLossRule(base),
  );
  if (!corrected || corrected === 'refused') return false;
  return !corrected.run.invariants.some(({ name, verdict }) => name === invariant && verdict === 'violated');
}

/** The kinds of definition that shrinking tries to remove, in order. */
const removableDefinitions = ['processes', 'actors', 'events'] as const;

/**
 * Shrinks a schedule greedily until no further removal preserves `violation`. Candidates are run on cached replies, and
 * the result is confirmed on `server`. Returns null if the engine rejects the schedule, or if a buggy variant runs but
 * is not the cause.
 */
export async function shrink(
  setup: RunSetup,
  steps: readonly ScheduledStep[],
  violation: Violation,
  server: DatabaseServer,
  signal?: AbortSignal,
): Promise<Counterexample | null> {
  const { base } = setup;
  const hasBuggyVariant = runsBuggyVariant(setup);
  const lossRule = chooseLossRule(base, setup.time.offsetsExpire);
  const pool = new CachingServerPool(server);
  const serverFor: ServerFor = (scenario) => pool.serverFor(scenario);
  let schedule: Schedule = { steps, without: {} };
  const merged = { steps: mergeTicks(setup, steps), without: {} };
  const mergedRun =
    merged.steps.length < steps.length && (await loadAndRun(scheduleToYaml(base, merged), serverFor, lossRule));
  if (mergedRun && reproduces(violation, mergedRun)) schedule = merged;
  const firstRun = await loadAndRun(scheduleToYaml(base, schedule), serverFor, lossRule);
  if (firstRun === 'refused') return null;
  const original = firstRun && { schedule, run: firstRun.run };
  const triedTexts = new Set<string>();
  const isCounterexample = async (smaller: Schedule) => {
    const text = scheduleToYaml(base, smaller);
    // Removing a name that the YAML does not define gives the same text again.
    if (triedTexts.has(text)) return false;
    triedTexts.add(text);
    const executed = await loadAndRun(text, serverFor, lossRule);
    if (!reproduces(violation, executed)) return false;
    if (
      smaller !== schedule &&
      (commitsInDrain(executed.run) || fallsAsleepInDrain(executed.run) || hidesFault(executed.run, smaller))
    )
      return false;
    if (smaller !== schedule && interruptsBatch(executed.run, setup.scenario)) return false;
    if (original && jumpsOverWork(original, { schedule: smaller, run: executed.run })) return false;
    if (violation.isTieFree) {
      const violatedAnyway = await listViolatedWithoutTies(executed.scenario, serverFor(executed.scenario));
      if (!violatedAnyway?.includes(violation.invariant)) return false;
    }
    if (hasBuggyVariant) return isCausedByVariant(base, smaller, violation, serverFor);
    return !omitsInput(setup, schedule.steps, smaller.steps, executed.run);
  };
  // In the search, actors and processes recover together. A scenario runs the actors' part first.
  const hasRecoverySteps = steps.some((step) => 'yaml' in step);
  assert(
    hasRecoverySteps || reproduces(violation, firstRun),
    `PostgreSQL does not confirm that ${violation.invariant} is violated`,
  );
  if (!(await isCounterexample(schedule))) return null;
  const findSmaller = async () => {
    for (const candidate of shrinkCandidates(schedule, setup, hasBuggyVariant)) {
      if (signal?.aborted) return null;
      if (await isCounterexample(candidate)) return candidate;
    }
    return null;
  };
  for (;;) {
    const smaller = await findSmaller();
    if (!smaller) break;
    schedule = smaller;
  }
  const counterexample = await toScenario(base, schedule, server);
  assert(counterexample, `a counterexample of ${base.scenario.id} is not reproducible`);
  return counterexample;
}

/** Runs the steps once on `server`, without shrinking them. Returns null if that does not reproduce the violation. */
export async function confirm(
  { base, time }: RunSetup,
  { steps, violation }: ViolatingSteps,
  server: DatabaseServer,
): Promise<Counterexample | null> {
  const schedule = { steps, without: {} };
  const text = scheduleToYaml(base, schedule);
  const executed = await loadAndRun(text, () => server, chooseLossRule(base, time.offsetsExpire));
  if (!reproduces(violation, executed)) return null;
  return { schedule, violated: listViolated(executed.run), faults: countAllFaults(steps), text, ...executed };
}

function listViolated({ invariants }: Run): string[] {
  return invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}

function countAllFaults(steps: readonly ScheduledStep[]): number {
  return steps.reduce((sum, step) => sum + (isSlowStep(step) ? 1 : countFaults(step)), 0);
}

/**
 * Whether the drain does work that belongs in a step. A reader would overlook a paused write that commits there. And if
 * `drained` is not exercised, the generated scenario omits it, and has no drain.
 */
function commitsInDrain({ trace, invariants }: Run): boolean {
  const start = trace.findIndex(({ kind }) => kind === 'drain-began');
  const inDrain = start < 0 ? [] : trace.slice(start);
  if (inDrain.some((event) => event.kind === 'operation' && event.name === IMPLICIT_COMMIT)) return true;
  const omitsDrain = invariants.some(({ name, verdict }) => name === 'drained' && verdict === 'not-exercised');
  return omitsDrain && inDrain.some(({ kind }) => kind === 'rows-committed');
}

/** Whether a poller starts its last wait only in the drain. The steps would then not show its lost wake-up. */
function fallsAsleepInDrain({ trace }: Run): boolean {
  const drain = trace.slice(trace.findIndex(({ kind }) => kind === 'drain-began'));
  const sleepers = eventsOf(drain, 'still-asleep').map(({ actor }) => actor);
  return eventsOf(drain, 'operation').some(({ name, actor }) => name === 'wait' && sleepers.includes(actor));
}

/**
 * Yields the schedule with one thing removed: a range of steps, a partition choice, a fault, an `until` or a
 * definition. Requests, the actors' steps and the definitions are removed only if `mayDropScript` is true.
 */
function* shrinkCandidates({ steps, without }: Schedule, setup: RunSetup, mayDropScript: boolean): Generator<Schedule> {
  const { scenario } = setup;
  const isScripted = (step: ScheduledStep) =>
    'request' in step ||
    ('step' in step && !isAdvance(setup, step)) ||
    ('restart' in step && scenario.actors.some(({ name }) => name === step.restart));
  // Removing a step before a timer would leave its operations pending while time passes, which is a hidden pause.
  const hasTimers = scenario.processes.some(({ module }) => module?.usesTimers);
  const cutsOnlyEnd = hasTimers && steps.some((step) => 'isLateAdvance' in step);
  for (let count = steps.length - 1; count > 0; count--) {
    for (let from = 0; from + count <= steps.length; from++) {
      if (cutsOnlyEnd && from + count < steps.length) continue;
      const removed = steps.slice(from, from + count);
      if (mayDropScript || !removed.some(isScripted)) yield { steps: steps.toSpliced(from, count), without };
    }
  }
  for (const [index, step] of steps.entries()) {
    const { firstPartition, ...withoutPartition } = step;
    if (firstPartition !== undefined) yield { steps: steps.with(index, withoutPartition), without };
    if (!('run' in step)) continue;
    for (const fault of step.faults ?? []) {
      const faults = step.faults?.filter((otherFault) => otherFault !== fault) ?? [];
      yield { steps: steps.with(index, { ...step, faults }), without };
    }
    const { until, order, ...rest } = step;
    // Without `order`, a step may move the clock while other processes stand still.
    if (order ? !hasTimers : until) yield { steps: steps.with(index, rest), without };
  }
  if (!mayDropScript) return;
  for (const kind of removableDefinitions) {
    const removed = without[kind] ?? [];
    for (const { name } of scenario[kind]) {
      if (!removed.includes(name)) yield { steps, without: { ...without, [kind]: [...removed, name] } };
    }
  }
}

/**
 * Loads and runs a generated scenario. Returns null if it is invalid (for example, it uses a removed definition), and
 * `refused` if a step is rejected or a module stops the run.
 */
async function loadAndRun(
  text: string,
  serverFor: ServerFor,
  lossRule: LossRule,
): Promise<GeneratedRun | 'refused' | null> {
  const loaded = loadScenario(text);
  if (loaded.kind !== 'scenario') return null;
  const { scenario } = loaded;
  try {
    return await runGenerated(scenario, serverFor(scenario), lossRule);
  } catch (error) {
    if (error instanceof StepRefused || error instanceof ModuleFailed) return 'refused';
    throw error;
  }
}

/** Reruns a scenario that already ran successfully. @throws ModuleFailed if a module now behaves differently. */
function rerun(base: BaseScenario, text: string, server: DatabaseServer): Promise<GeneratedRun> {
  const loaded = loadScenario(text);
  assert(loaded.kind === 'scenario', 'a counterexample cannot be replayed');
  return runGenerated(loaded.scenario, server, chooseLossRule(base));
}

/**
 * Whether the run reproduces the violation. A run with a skipped step or an unfired fault does not count, because it
 * did not follow the schedule.
 */
function reproduces(
  { invariant, reason }: Violation,
  executed: GeneratedRun | 'refused' | null,
): executed is GeneratedRun {
  if (!executed || executed === 'refused' || executed.unavoidable.includes(invariant)) return false;
  const { run } = executed;
  if (run.trace.some(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired')) return false;
  const checkedInvariant = run.invariants.find(({ name }) => name === invariant);
  return checkedInvariant?.verdict === 'violated' && checkedInvariant.evidence[0]?.code === reason;
}

/**
 * Turns a schedule into a scenario that expects the observed outcomes, errors and final state. Returns null if that
 * scenario does not pass, because a step is skipped or a fault does not fire.
 */
export async function toScenario(
  base: BaseScenario,
  schedule: Schedule,
  server: DatabaseServer,
): Promise<Counterexample | null> {
  const firstRun = await rerun(base, scheduleToYaml(base, schedule), server);
  // An invariant that the schedule does not exercise would make the scenario inconclusive.
  const notExercised = firstRun.run.invariants.filter(({ verdict, needed }) => verdict === 'not-exercised' && needed);
  const invariants = [...(schedule.without.invariants ?? []), ...notExercised.map(({ name }) => name)];
  const without = { ...schedule.without, invariants };
  const steps = schedule.steps.map((step, index) => withObservedResults(step, index, firstRun.run));
  // If only some items of `each` fail, `concludes` stays and now applies to all of them.
  const hasPartialFailure = steps.some(({ errors }) => errors?.includes(noError));
  const { run } =
    hasPartialFailure || findSqlTraits(firstRun.scenario).transactionIds
      ? await rerun(base, scheduleToYaml(base, { steps, without }), server)
      : firstRun;
  const violated = listViolated(run);
  const end = { ...describeFinalState(firstRun.run.world, run.world), violates: violated };
  const text = scheduleToYaml(
    { ...base, writesAutoCommit: !base.asWritten },
    { steps, without },
    end,
    describeRun(base, firstRun.scenario, run),
  );
  const confirmationRun = await rerun(base, text, server);
  // An uncaught error in a module fails the run, but it is reported separately.
  const isAsExpected = runVerdict(confirmationRun.run.trace, confirmationRun.run.invariants) === 'as-expected';
  if (!isAsExpected) return null;
  return { schedule: { steps, without }, violated, faults: countAllFaults(steps), text, ...confirmationRun };
}

/** Adds the outcome and the errors that the step had in `run`, as its expectations. */
function withObservedResults(step: ScheduledStep, index: number, run: Run) {
  const outcome = 'run' in step ? findStepOutcome(run, index + 1) : null;
  const errors = 'step' in step || 'yaml' in step ? findStepErrors(run, index + 1) : null;
  const failedEntirely = errors !== null && !errors.includes(noError);
  // A step that expects its error would apply `concludes`, which this run did not.
  const isInterrupted = failedEntirely && Boolean(run.branch.steps[index]?.concludes);
  return {
    ...step,
    ...(outcome && { outcome }),
    ...(errors && { errors }),
    ...(isInterrupted && { interrupted: true }),
  };
}

/** The last outcome within a step; `step` counts from 1. */
function findStepOutcome({ trace }: Run, step: number): Outcome | null {
  const from = trace.findIndex((event) => event.kind === 'step-began' && event.step === step);
  const to = trace.findIndex((event) => event.kind === 'step-ended' && event.step === step);
  const last = trace.slice(from, to).findLast(({ kind }) => kind === 'concluded');
  return last?.kind === 'concluded' ? last.outcome : null;
}

/** The errors of a step, one per operation and `noError` for none. Null if the step had no unexpected error. */
function findStepErrors({ trace, branch }: Run, number: number): readonly string[] | null {
  const step = branch.steps[number - 1];
  if (!step || !('actor' in step)) return null;
  const start = trace.findIndex((event) => event.kind === 'step-began' && event.step === number);
  // A step's expectations are checked before the drain, even if it still waits.
  const drainStart = trace.findIndex(({ kind }) => kind === 'drain-began');
  const events = trace.slice(start, drainStart < 0 ? undefined : drainStart);
  const sentIds = step.action === 'sql' ? findStatementIds(step, events.slice(1), branch.steps) : new Set<number>();
  const operations = findStepOperations(step, events, sentIds);
  return unexpectedErrors(step, operations).length === 0 ? null : operations.map(({ error }) => error?.code ?? noError);
}

/**
 * Returns the ids of the operations that sent the step's statement. After a lock wait, `each` sends it during later
 * steps, so the search continues until the same actor has another step with that statement.
 */
function findStatementIds(
  { actor, statement }: Step & { readonly action: 'sql' },
  events: readonly TraceEvent[],
  steps: readonly Step[],
): Set<number> {
  const repeatsStatement = (step: Step | undefined) =>
    step?.action === 'sql' && step.actor === actor && step.statement.source === statement.source;
  const ids = new Set<number>();
  for (const event of events) {
    if (event.kind === 'step-began' && repeatsStatement(steps[event.step - 1])) break;
    if (event.kind === 'operation' && !event.arrived && event.subject === statement.source) ids.add(event.id);
  }
  return ids;
}

/**
 * Counts a step's injected faults. An actor's step has at most one, because a second only stops the step; see
 * `StepFault`.
 */
export function countFaults(step: ScheduledStep): number {
  if ('restart' in step) return step.isShutdown ? 1 : 0;
  if ('evicted' in step || 'rejoins' in step) return 1;
  const count = 'faults' in step ? (step.faults?.length ?? 0) : 0;
  return step.interrupted ? Math.min(count, 1) : count;
}
