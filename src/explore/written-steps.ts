// The search leaves out some steps, and injects only some faults. So the scenario's own steps run too, and a search never
// passes an invariant that they violate.

import { isCrash, type SearchFault, SHUTDOWN } from '../common/model/fault.ts';
import { ModuleFailed } from '../common/model/program-module.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { type Run, type RunOptions, runBranch } from '../simulator/engine/run.ts';
import { StepRefused } from '../simulator/engine/step-runner.ts';
import type { World } from '../simulator/engine/world/world.ts';
import { withBuiltInHandlers, withExternalHandlers } from '../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import type { Schedule } from '../simulator/scenario/generate/schedule.ts';
import { isSolvedByHandler } from '../simulator/scenario/handler-challenge.ts';
import type { Scenario, Step } from '../simulator/scenario/scenario.ts';
import { type Counterexample, toScenario } from './counterexample/counterexample.ts';
import { chooseLossRule, KafkaLosses } from './free-run/kafka-losses.ts';
import { prepareSetup, selectedBranch } from './free-run/setup.ts';
import { encodeReplayToken } from './replay.ts';
import type { FaultBound } from './search/bound.ts';
import { createTimeCheck, type LimitOptions, RunOverdue } from './search/search-limits.ts';
import type { ExternalHandlers } from './stateless/program-setup.ts';
import { runSchedule } from './stateless/shorten.ts';

/** The limits that the user chose. A default limit excludes no written fault. */
export type ChosenBound = { readonly [Key in 'faults' | 'maxFaults' | 'crashes']?: FaultBound[Key] | undefined };

export interface WrittenViolation {
  readonly invariant: string;
  /** Whether `violates` lists it. */
  readonly isDeclared: boolean;
  /**
   * Why it does not count as a violation of the code: it needs a fault that the user's options exclude, or no program
   * can prevent it. The name is a key of `explore`'s JSON output.
   */
  readonly excuse: 'excluded-fault' | 'unavoidable' | null;
}

export interface WrittenResult {
  readonly violations: readonly WrittenViolation[];
  /** Whether `run` fails, or cannot finish, without an undeclared violation. */
  readonly failsOtherwise: boolean;
}

export interface WrittenOptions extends Pick<LimitOptions, 'isOverdue'> {
  readonly chosen: ChosenBound;
  readonly programs: ExternalHandlers;
  readonly signal: AbortSignal;
  /** Gets the run of the steps as they are written. */
  readonly onRun?: (run: Run) => void;
}

interface WrittenRun {
  readonly run: Run;
  readonly violated: readonly string[];
  /** The violations that Kafka's retention or an expired offset caused. */
  readonly unavoidable: readonly string[];
}

/** Runs the branch as `run` does. A run that outlasts the time budget has no result. */
export async function checkWrittenSteps(
  base: BaseScenario,
  server: DatabaseServer,
  options: WrittenOptions,
): Promise<WrittenResult> {
  try {
    return await findWrittenViolations(base, server, options);
  } catch (error) {
    if (error instanceof RunOverdue) return { violations: [], failsOtherwise: false };
    throw withWrittenSchedule(error, base);
  }
}

/** Gives the failure of a module a token that repeats the written steps. */
function withWrittenSchedule(error: unknown, base: BaseScenario): unknown {
  if (error instanceof ModuleFailed) {
    const token = encodeReplayToken(toWrittenBase(base), { schedule: toWrittenSchedule(base), violated: [] });
    error.schedule = { token, faults: [] };
  }
  return error;
}

async function findWrittenViolations(
  base: BaseScenario,
  server: DatabaseServer,
  { chosen, programs, signal, isOverdue, onRun }: WrittenOptions,
): Promise<WrittenResult> {
  const scenario = withExternalHandlers(base.scenario, programs);
  const runSteps = (target: Scenario, select = (world: World): Iterable<Step> => world.options.branch.steps) =>
    runWritten({ ...base, scenario: target }, server, (world) => untilAborted(select(world), signal), isOverdue);
  const written = await runSteps(scenario);
  if (signal.aborted) return { violations: [], failsOtherwise: false };
  if (!written) return { violations: [], failsOtherwise: true };
  const { run, violated, unavoidable } = written;
  onRun?.(run);
  const hasViolations = violated.length > 0;
  const hasChosen = Object.values(chosen).some((limit) => limit !== undefined);
  const withinBound =
    hasViolations && hasChosen ? await runSteps(scenario, (world) => withoutExcludedFaults(world, chosen)) : null;
  const hasReference = programs.size > 0 && !isSolvedByHandler(scenario);
  const builtIn = hasViolations && hasReference ? await runSteps(withBuiltInHandlers(scenario)) : null;
  const findToleranceReason = (invariant: string) => {
    if (withinBound && !withinBound.violated.includes(invariant)) return 'excluded-fault';
    return unavoidable.includes(invariant) || builtIn?.violated.includes(invariant) ? 'unavoidable' : null;
  };
  const violations = run.invariants
    .filter(({ name }) => violated.includes(name))
    .map(
      ({ name, expectsViolation }) =>
        ({ invariant: name, isDeclared: expectsViolation, excuse: findToleranceReason(name) }) as const,
    );
  const hasFailed = run.verdict === 'not-as-expected' || run.trace.some(({ kind }) => kind === 'run-stopped');
  return { violations, failsOtherwise: hasFailed && violations.every(({ isDeclared }) => isDeclared) };
}

/** Returns null if the PostgreSQL engine cannot run a step. */
async function runWritten(
  base: BaseScenario,
  server: DatabaseServer,
  chooseSteps: NonNullable<RunOptions['chooseSteps']>,
  isOverdue: WrittenOptions['isOverdue'],
): Promise<WrittenRun | null> {
  const { scenario, variant } = base;
  const losses = new KafkaLosses(chooseLossRule(toWrittenBase(base)));
  const checkTime = createTimeCheck(isOverdue);
  try {
    const run = await runBranch(scenario, selectedBranch({ ...base, variant: null }), server, {
      variant: variant ?? undefined,
      chooseSteps,
      onEvent: (event, world) => {
        losses.observe(event, world);
        checkTime();
      },
    });
    const violations = run.invariants.filter(({ verdict }) => verdict === 'violated');
    const unavoidable = violations.filter((verdict) => losses.explains(verdict, run.world));
    return { run, violated: violations.map(({ name }) => name), unavoidable: unavoidable.map(({ name }) => name) };
  } catch (error) {
    if (error instanceof StepRefused) return null;
    throw error;
  }
}

export function* untilAborted(steps: Iterable<Step>, signal: AbortSignal): Generator<Step> {
  for (const step of steps) {
    if (signal.aborted) return;
    yield step;
  }
}

const lostConnection: readonly SearchFault[] = ['lost-request', 'lost-reply'];

/** The faults that have the same effect as a step that controls a process. */
const stepFaults: Partial<Record<Step['action'], readonly SearchFault[]>> = {
  crash: ['crash-before', 'crash-after'],
  restart: [SHUTDOWN],
  freeze: ['delay', 'late-reply'],
  'kill-session': lostConnection,
};

/** Yields the steps without the faults of other kinds, and without those past the maximum. */
export function* withoutExcludedFaults(world: World, { faults, maxFaults, crashes }: ChosenBound): Generator<Step> {
  let faultsLeft = maxFaults ?? Number.POSITIVE_INFINITY;
  let crashesLeft = crashes ?? Number.POSITIVE_INFINITY;
  const admit = (kinds: readonly SearchFault[]) => {
    const isChosen = kinds.some((kind) => faults?.includes(kind) ?? true);
    const crashCount = kinds.some(isCrash) ? 1 : 0;
    if (!isChosen || faultsLeft < 1 || crashesLeft < crashCount) return false;
    faultsLeft--;
    crashesLeft -= crashCount;
    return true;
  };
  const spared = new Set<string>();
  let admitsRestart = true;
  for (const step of world.options.branch.steps) {
    const process = 'actor' in step ? world.processes.get(step.actor) : undefined;
    if (step.action === 'postgres' && step.state === 'down') admitsRestart = admit(lostConnection);
    if (step.action === 'postgres' && !admitsRestart) continue;
    // The search keeps such a step of an actor. Restarting a crashed process is no fault.
    const kinds = process && process.state !== 'dead' ? stepFaults[step.action] : undefined;
    const followsExcludedCrash = (step.action === 'restart' || step.action === 'start') && spared.delete(step.actor);
    if (followsExcludedCrash && process?.state !== 'dead') continue;
    if (kinds && !admit(kinds)) {
      if (step.action === 'crash') spared.add(step.actor);
      continue;
    }
    const kept = step.faults.filter(({ fault }) => admit([fault.kind]));
    if (process && step.faults.some((planned) => isCrash(planned.fault.kind) && !kept.includes(planned)))
      spared.add(process.name);
    yield { ...step, faults: kept };
  }
}

/** The setup of the written steps, for a scenario or a replay token that repeats them. */
export function toWrittenBase(base: BaseScenario): BaseScenario {
  const { source, scenario, branch, variant } = base;
  return { source, scenario, branch, variant, processes: 1, asWritten: true };
}

function toWrittenSchedule(base: BaseScenario): Schedule {
  return { steps: selectedBranch(base).steps.map((_, step) => ({ step })), without: {} };
}

/** Turns the written steps into a counterexample. */
export async function toWrittenExample(
  base: BaseScenario,
  server: DatabaseServer,
  programs: ExternalHandlers,
): Promise<Counterexample | null> {
  const writtenBase = toWrittenBase(base);
  const { steps } = selectedBranch(base);
  const schedule = toWrittenSchedule(base);
  try {
    // A scenario that expects the violation needs steps that all run.
    const example =
      (programs.size === 0 ? await toScenario(writtenBase, schedule, server) : null) ??
      (await runSchedule({ base: writtenBase, time: prepareSetup(base).time }, schedule, programs, server));
    return example && { ...example, faults: steps.flatMap(({ faults }) => faults).length, isWritten: true };
  } catch (error) {
    throw withWrittenSchedule(error, base);
  }
}
