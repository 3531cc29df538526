// Every candidate here starts processes and resets a database. So this makes a few linear passes over a schedule,
// whereas `shrink` tries every range of steps.

import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import { listExternalHandlers, withBuiltInHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { Schedule, ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { isSolvedByHandler } from '../../simulator/scenario/handler-challenge.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { type Counterexample, countFaults, toScenario } from '../counterexample/counterexample.ts';
import { describeRun } from '../counterexample/description.ts';
import { runGenerated } from '../counterexample/generated-run.ts';
import { scheduleToYaml } from '../counterexample/schedule-yaml.ts';
import { hidesFault, isAdvance, jumpsOverWork, omitsInput } from '../counterexample/shrink-rules.ts';
import { chooseLossRule } from '../free-run/kafka-losses.ts';
import { type RunSetup, runsBuggyVariant } from '../free-run/setup.ts';
import { attachPrograms, type ExternalHandlers } from './program-setup.ts';
import { programFailed } from './stateless-search.ts';

/** Shortens `steps` while preserving the violation of `invariant`. Returns null if the violation does not reproduce. */
export async function shorten(
  setup: RunSetup,
  steps: readonly ScheduledStep[],
  invariant: string,
  server: DatabaseServer,
  signal?: AbortSignal,
): Promise<Counterexample | null> {
  const { base, scenario } = setup;
  const programs = listExternalHandlers(scenario);
  const first = await runSchedule(setup, { steps, without: {} }, programs, server);
  if (!first?.violated.includes(invariant)) return null;
  const shortener = new Shortener(setup, first, invariant, server, signal);
  // Each run of a program that hangs takes a whole timeout.
  const hangs = first.run.trace.some((event) => event.kind === 'program-failed' && event.problem.kind !== 'exited');
  if (!hangs) await shortener.run();
  const { best } = shortener;
  if (programs.size === 0) return toScenario(base, best.schedule, server);
  // The saved scenario expects no violation: it is a test that passes once the program is fixed.
  return { ...best, text: scheduleToYaml(base, best.schedule, {}, describeRun(base, best.scenario, best.run)) };
}

class Shortener {
  readonly setup: RunSetup;
  best: Counterexample;
  readonly invariant: string;
  readonly server: DatabaseServer;
  readonly signal: AbortSignal | undefined;
  readonly #tried = new Set<string>();
  readonly #programs: ExternalHandlers;
  /** Whether correct programs exist that can run a schedule for comparison. */
  readonly #hasControlRun: boolean;

  constructor(
    setup: RunSetup,
    best: Counterexample,
    invariant: string,
    server: DatabaseServer,
    signal: AbortSignal | undefined,
  ) {
    this.setup = setup;
    this.best = best;
    this.invariant = invariant;
    this.server = server;
    this.signal = signal;
    this.#programs = listExternalHandlers(setup.scenario);
    this.#hasControlRun = this.#programs.size > 0 ? !isSolvedByHandler(setup.base.scenario) : runsBuggyVariant(setup);
  }

  get #steps(): readonly ScheduledStep[] {
    return this.best.schedule.steps;
  }

  async run(): Promise<void> {
    for (const { name } of this.setup.scenario.processes.toReversed()) {
      const { without } = this.best.schedule;
      const steps = this.#steps.filter((step) => participantOf(step) !== name);
      await this.#tryCandidate(steps, { ...without, processes: [...(without.processes ?? []), name] });
    }
    // Try to drop the last half of the steps, then a quarter, and so on.
    for (let count = Math.floor(this.#steps.length / 2); count > 1; count = Math.floor(count / 2))
      await this.#tryCandidate(this.#steps.slice(0, -count));
    let previousBest: Counterexample;
    do {
      previousBest = this.best;
      await this.#simplifyEachStep();
    } while (this.best !== previousBest);
  }

  /** Tries to remove each step, last to first, or else its `until`. */
  async #simplifyEachStep(): Promise<void> {
    for (let index = this.#steps.length - 1; index >= 0; index--) {
      if (await this.#tryCandidate(withoutStep(this.#steps, index))) continue;
      const step = assertDefined(this.#steps[index], 'step');
      if (!('run' in step)) continue;
      const { until, ...unpaused } = step;
      if (until) await this.#tryCandidate(this.#steps.with(index, unpaused));
    }
  }

  /** Keeps the candidate if it shows the same violation. */
  async #tryCandidate(steps: readonly ScheduledStep[], without = this.best.schedule.without): Promise<boolean> {
    const schedule = { steps, without };
    const key = JSON.stringify(schedule);
    if (this.signal?.aborted || this.#tried.has(key) || this.#tried.size >= limits.explore.shorteningRuns) return false;
    // The final drain would handle a redelivered record too, but the example would then seem to need its restart.
    const lastRedelivery = steps.findLastIndex((step) => 'yaml' in step);
    const lastRun = steps.findLastIndex((step) => 'run' in step);
    if (lastRedelivery > lastRun) return false;
    this.#tried.add(key);
    if (!(await this.#passesWithCorrectVariants(schedule))) return false;
    const executed = await runSchedule(this.setup, schedule, this.#programs, this.server);
    if (!executed?.violated.includes(this.invariant) || !followsSchedule(executed.run)) return false;
    if (executed.unavoidable.includes(this.invariant) || hidesFault(executed.run, schedule)) return false;
    if (jumpsOverWork(this.best, executed)) return false;
    if (!this.#hasControlRun && omitsInput(this.setup, this.#steps, steps, executed.run)) return false;
    if (this.#reasonOf(executed) !== this.#reasonOf(this.best)) return false;
    this.best = executed;
    return true;
  }

  #reasonOf({ run }: Counterexample): string | undefined {
    return run.invariants.find(({ name }) => name === this.invariant)?.evidence[0]?.code;
  }

  /**
   * Checks that correct programs pass the schedule, so that removing an actor's step or a process is not itself the
   * cause of the violation.
   */
  async #passesWithCorrectVariants({ steps, without }: Schedule): Promise<boolean> {
    const { setup } = this;
    const isScripted = (step: ScheduledStep) =>
      !isAdvance(setup, step) && !setup.scenario.processes.some(({ name }) => name === participantOf(step));
    const script = steps.filter(isScripted);
    if (this.#programs.size === 0 || !this.#hasControlRun) {
      const keepsDefinitions = without === this.best.schedule.without;
      const keepsScript = script.length === this.#steps.filter(isScripted).length;
      if (keepsDefinitions && keepsScript) return true;
      if (!this.#hasControlRun) return false;
    } else if ([...this.#programs.keys()].every((name) => without.processes?.includes(name))) return false;
    const controlViolations = await violatedByCorrectVariants(setup, { steps, without }, this.server);
    return controlViolations !== null && !controlViolations.includes(this.invariant);
  }
}

/**
 * Returns the invariants that the schedule violates when correct built-in variants replace the external handlers (or
 * the buggy variants, if there are no handlers). Returns null if they cannot run the schedule.
 */
export async function violatedByCorrectVariants(
  setup: RunSetup,
  schedule: Schedule,
  server: DatabaseServer,
): Promise<readonly string[] | null> {
  const programs = listExternalHandlers(setup.scenario);
  const base = { ...setup.base, useCorrectVariants: programs.size === 0 };
  return (await runSchedule({ ...setup, base }, schedule, programs, server, withBuiltInHandlers))?.violated ?? null;
}

/** Removes a step. The next step of the same process takes over the removed step's operations. */
function withoutStep(steps: readonly ScheduledStep[], index: number): ScheduledStep[] {
  const [step, next] = steps.slice(index);
  const remainingSteps = steps.toSpliced(index, 1);
  if (!step || !next) return remainingSteps;
  const continuesProcess = 'run' in step && 'run' in next && step.run === next.run;
  if (!continuesProcess) return remainingSteps;
  const removedPause = step.until;
  const nextPause = next.until;
  if (typeof removedPause !== 'object' || typeof nextPause !== 'object') return remainingSteps;
  if (removedPause.operation !== nextPause.operation || removedPause.codeLine !== nextPause.codeLine)
    return remainingSteps;
  const occurrence = removedPause.occurrence + nextPause.occurrence;
  return remainingSteps.with(index, { ...next, until: { ...nextPause, occurrence } });
}

function participantOf(step: ScheduledStep): string | null {
  if ('run' in step) return step.run;
  return 'restart' in step ? step.restart : null;
}

function followsSchedule({ trace }: Run): boolean {
  return !trace.some(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired');
}

/** Runs a schedule as a scenario. Returns null if the scenario is invalid or PostgreSQL rejects a step. */
export async function runSchedule(
  { base, time }: Pick<RunSetup, 'base' | 'time'>,
  schedule: Schedule,
  programs: ExternalHandlers,
  server: DatabaseServer,
  adapt = (scenario: Scenario) => scenario,
): Promise<Counterexample | null> {
  const text = scheduleToYaml(base, schedule);
  const loaded = loadScenario(text);
  if (loaded.kind !== 'scenario') return null;
  const scenario = adapt(attachPrograms(loaded.scenario, (name) => programs.get(name)));
  try {
    const executed = await runGenerated(scenario, server, chooseLossRule(base, time.offsetsExpire));
    const { run } = executed;
    const violated = run.trace.some(({ kind }) => kind === 'program-failed')
      ? [programFailed]
      : run.invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
    const faults = schedule.steps.reduce((sum, step) => sum + countFaults(step), 0);
    return { schedule, violated, faults, text, ...executed };
  } catch (error) {
    if (error instanceof StepRefused) return null;
    throw error;
  }
}
