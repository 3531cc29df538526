// Edits and runs schedules for `run --step` and `play`. An edit never changes a running world: it produces a new list
// of steps, which is run from the start.

import { assertDefined } from '../../common/base/assert.ts';
import { canonicalJson } from '../../common/base/canonical.ts';
import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { FAULT_KINDS, type Fault, type FaultKind } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import { countAtSite, type OperationSite } from '../../common/model/operation-site.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Statement } from '../../simulator/engine/recorder.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import { listExternalHandlers, withExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import { type BaseScenario, guestName } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { OperationOccurrence, ScheduledFault, ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { whyImpossible } from '../../simulator/scenario/grammar/fault.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { BranchSpec, Scenario, Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { type Counterexample, toScenario } from '../counterexample/counterexample.ts';
import { scheduleToYaml } from '../counterexample/schedule-yaml.ts';
import { createFault } from '../free-run/move.ts';
import { selectedBranch } from '../free-run/setup.ts';
import type { Stop } from './stops.ts';

/** The unedited schedule of a branch. */
export function originalSchedule({ steps }: BranchSpec): ScheduledStep[] {
  return steps.map((_, index) => ({ step: index }));
}

/** Expands a reference to an author's `run` step into its fields. Returns any other step unchanged. */
export function toEditable(step: ScheduledStep, { steps }: BranchSpec): ScheduledStep {
  const original = 'step' in step ? steps[step.step] : undefined;
  if (!('step' in step) || original?.action !== 'run') return step;
  return { ...toScheduledRun(original), ...(step.faults ? { faults: step.faults } : {}) };
}

function toScheduledRun({ actor, until, request, label, firstPartition, faults }: Step & { readonly action: 'run' }) {
  return {
    run: actor,
    ...(until ? { until } : {}),
    ...(request ? { request } : {}),
    ...(label === null ? {} : { label }),
    ...(firstPartition === null ? {} : { firstPartition }),
    faults: faults.map(withoutLine),
  };
}

function withoutLine({ operation, occurrence, fault, codeLine }: Step['faults'][number]): ScheduledFault {
  return { operation, occurrence, fault, ...(codeLine && { codeLine }) };
}

export function possibleFaults(operation: Operation): FaultKind[] {
  return FAULT_KINDS.filter((kind) => whyImpossible(operation, createFault(kind, operation)) === null);
}

/** Replaces the fault of the next operation at `stop`. Null leaves it without one. */
export function withFault(
  steps: readonly ScheduledStep[],
  { steps: original }: BranchSpec,
  { step: index, next, nextLine, sentOperations }: Pick<Stop, 'step' | 'next' | 'nextLine' | 'sentOperations'>,
  fault: Fault | null,
): ScheduledStep[] {
  const target = assertDefined(next, 'next operation');
  const step = assertDefined(steps[index], 'step');
  if (!('run' in step || 'step' in step)) return [...steps];
  const originalFaults = 'step' in step ? (original[step.step]?.faults ?? []).map(withoutLine) : [];
  const line = { operation: target.operation, codeLine: nextLine };
  const targetByLine = { ...line, occurrence: countAtSite(line, sentOperations) + 1 };
  const others = (step.faults ?? originalFaults).filter(
    (scheduled) => !isAt(scheduled, target) && !isAt(scheduled, targetByLine),
  );
  return steps.toSpliced(index, 1, { ...step, faults: fault ? [...others, { ...target, fault }] : others });
}

function isAt({ operation, occurrence, codeLine }: OperationOccurrence, target: OperationOccurrence): boolean {
  return operation === target.operation && occurrence === target.occurrence && codeLine === target.codeLine;
}

/**
 * Inserts `insertedStep` at `stop`, splitting a `run` step in two if the stop is inside it. Returns null if that step cannot
 * be split because it runs until idle.
 */
export function insertBefore(
  steps: readonly ScheduledStep[],
  branch: BranchSpec,
  stop: Omit<Stop, 'at' | 'actor'>,
  insertedStep: ScheduledStep,
): ScheduledStep[] | null {
  const { step: index, next, sentOperations } = stop;
  const step = toEditable(assertDefined(steps[index], 'step'), branch);
  if (sentOperations.length === 0 || !next) return steps.toSpliced(index, 0, insertedStep);
  if (!('run' in step) || step.until === 'idle') return null;
  const { run, until, faults = [] } = step;
  const [earlierFaults, laterFaults] = splitFaults(faults, sentOperations);
  // When a step resumes a paused unit of work, `until` does not count the step's first operation.
  const counted = stop.resumesUnit ? sentOperations.slice(1) : sentOperations;
  const pause = { operation: next.operation, occurrence: countAtSite(next, counted) + 1 };
  // The second part resumes the unit with `next`, so its `until` does not count that operation either.
  const remaining = until && until.occurrence - countAtSite(until, [...counted, { ...next, codeLine: stop.nextLine }]);
  const secondPart: ScheduledStep = {
    run,
    ...(until && remaining ? { until: { ...until, occurrence: remaining } } : {}),
    faults: laterFaults,
  };
  return steps.toSpliced(index, 1, { ...step, until: pause, faults: earlierFaults }, insertedStep, secondPart);
}

/** The faults of the operations in `sentOperations`, and the others, renumbered for a step that starts after them. */
export function splitFaults(
  faults: readonly ScheduledFault[],
  sentOperations: readonly OperationSite[],
): [earlier: ScheduledFault[], later: ScheduledFault[]] {
  const remaining = (fault: ScheduledFault) => fault.occurrence - countAtSite(fault, sentOperations);
  const renumbered = faults.map((fault) => ({ ...fault, occurrence: remaining(fault) }));
  return [faults.filter((fault) => remaining(fault) <= 0), renumbered.filter(({ occurrence }) => occurrence > 0)];
}

/** The steps before `stop`; all steps if it is undefined. Null if it is inside a step that cannot be split. */
export function stepsUpTo(
  steps: readonly ScheduledStep[],
  branch: BranchSpec,
  stop: Stop | undefined,
): readonly ScheduledStep[] | null {
  if (!stop) return steps;
  // Insert a placeholder at the stop, and cut the list there.
  const placeholder: ScheduledStep = { yaml: '' };
  const split = insertBefore(steps, branch, stop, placeholder);
  return split?.slice(0, split.indexOf(placeholder)) ?? null;
}

/** `at` is the length of the trace when the statement was sent. */
interface SentStatement extends Statement {
  readonly at: number;
}

/** Drops the author's remarks, questions and checks from step `from` on: after a change they may be false. */
export function withoutNarration(steps: readonly ScheduledStep[], branch: BranchSpec, from = 0): ScheduledStep[] {
  return steps.flatMap((step, index): ScheduledStep | ScheduledStep[] => {
    const original = 'step' in step && index >= from ? branch.steps[step.step] : undefined;
    if (!original) return step;
    return original.action === 'say' || original.action === 'check' ? labelOnly(original) : { ...step, silent: true };
  });
}

/** Replaces a dropped step. Its label is kept, because a delayed request may wait for it. */
function labelOnly({ label }: Step): ScheduledStep[] {
  return label === null ? [] : [{ yaml: `{ advance: 0ms, label: ${JSON.stringify(label)} }` }];
}

/**
 * Builds the scenario to save, without skipped steps, unreached pauses and unfired faults. Returns null if it does not
 * pass. All of the author's remarks are dropped, because even an early one may describe the original ending.
 */
export async function scenarioToSave(
  base: BaseScenario,
  schedule: readonly ScheduledStep[],
  server: DatabaseServer,
): Promise<Counterexample | null> {
  let steps = withoutNarration(schedule, selectedBranch(base));
  for (;;) {
    const executed = await runManually(base, steps, server);
    if ('problems' in executed) return null;
    // A skipped step may set a variable for a later one, which is skipped too and must go first.
    const cleaned = withoutOneUnexecuted(steps, executed.run).find(
      (remaining) => !('problems' in loadManualRun(base, remaining)),
    );
    if (!cleaned || canonicalJson(cleaned) === canonicalJson(steps))
      return toScenario({ ...base, asWritten: true }, { steps, without: {} }, server);
    steps = cleaned;
  }
}

/** Returns one candidate list for each skipped step, unreached pause and unfired fault, with that item removed. */
function withoutOneUnexecuted(steps: readonly ScheduledStep[], { branch, trace }: Run): ScheduledStep[][] {
  let currentStep = 0;
  return trace.flatMap((event) => {
    if (event.kind === 'step-began') currentStep = event.step;
    if (event.kind !== 'step-skipped' && event.kind !== 'fault-unfired') return [];
    const stepNumber = event.kind === 'fault-unfired' ? event.step : (event.of?.step ?? currentStep);
    const index = stepNumber - 1;
    const step = steps[index];
    const executed = branch.steps[index];
    if (!step || !executed) return [];
    if (event.kind === 'fault-unfired') {
      const faults = executed.faults.filter((fault) => !isAt(fault, event)).map(withoutLine);
      return [steps.with(index, { ...step, faults })];
    }
    if (event.why === 'never-came' && executed.action === 'run')
      return [steps.with(index, toScheduledRun({ ...executed, until: null }))];
    return [steps.toSpliced(index, 1, ...labelOnly(executed))];
  });
}

export interface ManualRun {
  readonly scenario: Scenario;
  readonly run: Run;
  readonly statements: readonly SentStatement[];
  /** The servers' error messages, by the id of the operation. */
  readonly messages: ReadonlyMap<number, string>;
}

/** Why an edited schedule cannot be run. */
export interface ManualRunFailure {
  /** Errors from loading the edited scenario. */
  readonly problems: readonly Diagnostic[];
  /** What the engine does not support; null if the scenario did not load. */
  readonly refused: StepRefused | null;
}

/** The step in which the actor `guest` sends the user's SQL. */
export function guestStep(sql: string): ScheduledStep {
  return { yaml: JSON.stringify({ [guestName]: sql }) };
}

export function loadManualRun(base: BaseScenario, steps: readonly ScheduledStep[]): Scenario | ManualRunFailure {
  const loaded = loadScenario(scheduleToYaml({ ...base, asWritten: true }, { steps, without: {} }));
  if (loaded.kind === 'scenario') return withExternalHandlers(loaded.scenario, listExternalHandlers(base.scenario));
  return { problems: loaded.diagnostics.filter(({ code }) => !isWarning(code)), refused: null };
}

/** Runs an edited schedule. `onLastStepEnded` receives the world after the last step. */
export async function runManually(
  base: BaseScenario,
  steps: readonly ScheduledStep[],
  server: DatabaseServer,
  onLastStepEnded?: (world: World) => void,
  withPicture = false,
): Promise<ManualRun | ManualRunFailure> {
  const scenario = loadManualRun(base, steps);
  if ('problems' in scenario) return scenario;
  const statements: SentStatement[] = [];
  let traceLength = 0;
  const onEvent = ({ kind }: TraceEvent) => {
    if (kind !== 'expectation') traceLength++;
  };
  const onStatement = (statement: Statement) => {
    statements.push({ at: traceLength, ...statement });
  };
  const branch = assertDefined(scenario.branches[0], 'branch');
  let messages: ManualRun['messages'] = new Map();
  const atEnd = (world: World) => {
    messages = world.recorder.serverMessages;
    onLastStepEnded?.(world);
  };
  try {
    const run = await runBranch(scenario, branch, server, {
      onLastStepEnded: atEnd,
      onEvent,
      onStatement,
      withPicture,
      forReport: true,
    });
    return { scenario, run: withoutExpectations(run), statements, messages };
  } catch (error) {
    if (error instanceof StepRefused) return { problems: [], refused: error };
    throw error;
  }
}

/** A manual run has no expectations, not even the implicit one that steps succeed. */
function withoutExpectations(run: Run): Run {
  const trace = run.trace.filter(({ kind }) => kind !== 'expectation');
  if (!run.sessions) return { ...run, trace };
  // The diagram still needs the transactions that ended just before a removed event.
  const transactions = new Map(run.sessions.transactions);
  for (const [index, event] of run.trace.entries()) {
    const changes = event.kind === 'expectation' && transactions.get(event);
    const next = run.trace[index + 1];
    if (changes && next) transactions.set(next, [...changes, ...(transactions.get(next) ?? [])]);
  }
  return { ...run, trace, sessions: { ...run.sessions, transactions } };
}
