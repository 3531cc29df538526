// The schedules that `check` runs in addition to a lesson's branches.

import { externalHandlerVariantName } from '../../common/model/external-handler.ts';
import { effectOnRequest, type Fault, isCrash } from '../../common/model/fault.ts';
import { IMPLICIT_COMMIT, isSqlOperation, type Operation } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import { extractDeliveries } from '../../simulator/bug-patterns/deliveries.ts';
import { canBuiltInRun } from '../../simulator/engine/external-handler/built-in-reference.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type {
  OperationOccurrence,
  Schedule,
  ScheduledFault,
  ScheduledStep,
} from '../../simulator/scenario/generate/schedule.ts';
import type { BranchSpec, Step } from '../../simulator/scenario/scenario.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';

type StepFault = ScheduledFault & { readonly step: number };

/** A branch of a lesson, as written or with one change. Steps count from 1. */
export interface Variation {
  /** An index into the lesson's branches. */
  readonly branch: number;
  /** An extra fault. It replaces the lesson's fault on the same operation, if there is one. */
  readonly addedFault?: StepFault;
  /** A fault that precedes `addedFault` in the same step. */
  readonly precedingFault?: ScheduledFault;
  /** Moves the step's pause to just before the commit of its nth autocommit write. */
  readonly pausedWrite?: { readonly step: number; readonly occurrence: number };
  /** Adds the invariant `drained`, and leaves out the processes that only other branches run. */
  readonly withDrain?: { readonly without: readonly string[] };
}

export function isUnchanged({ addedFault, pausedWrite, withDrain }: Variation): boolean {
  return !addedFault && !pausedWrite && !withDrain;
}

/** An operation of the consumer that a fault of `step` can hit. */
interface FaultPoint extends OperationOccurrence {
  readonly step: number;
  readonly fault: Fault | null;
}

/** Out of memory, which can hit any statement. */
const serverError: Fault = { kind: 'error', code: '53200' };

const serializationFailure = '40001';
const lockTimeout = '55P03';

/** Errors that a program may confuse with a duplicate or retry incorrectly. */
const specialErrors: Readonly<Partial<Record<Operation, readonly string[]>>> = {
  tryInbox: [serializationFailure, lockTimeout],
  saveHistory: [serializationFailure],
  commit: [serializationFailure],
};

export function runsProcess({ steps }: BranchSpec, name: string): boolean {
  return steps.some((step) => step.action === 'run' && step.actor === name);
}

export function applyVariation(
  branch: BranchSpec,
  { addedFault, precedingFault, pausedWrite, withDrain }: Variation,
): BranchSpec {
  const steps = branch.steps.map((step, index): Step => {
    if (pausedWrite?.step === index + 1 && step.action === 'run')
      return { ...step, until: { operation: IMPLICIT_COMMIT, occurrence: pausedWrite.occurrence } };
    if (addedFault?.step !== index + 1) return step;
    const { operation, occurrence, fault } = addedFault;
    const otherFaults = step.faults.filter(
      (plannedFault) => plannedFault.operation !== operation || plannedFault.occurrence !== occurrence,
    );
    const faults = [...(precedingFault ? [precedingFault] : []), { operation, occurrence, fault }];
    return { ...step, faults: [...otherFaults, ...faults.map((scheduled) => ({ line: step.line, ...scheduled }))] };
  });
  return { ...branch, steps, invariants: withDrain ? [...branch.invariants, 'drained'] : branch.invariants };
}

/** The variation as a schedule over the steps as written, for a replay token. */
export function variationToSchedule(branch: BranchSpec, variation: Variation): Schedule {
  const steps = applyVariation(branch, variation).steps.map((variedStep, index): ScheduledStep => {
    const stepNumber = index + 1;
    const faults = variedStep.faults.map(({ line: _, ...fault }) => fault);
    if (variation.pausedWrite?.step === stepNumber && variedStep.action === 'run' && variedStep.until)
      return {
        run: variedStep.actor,
        until: variedStep.until,
        faults,
        ...(variedStep.label && { label: variedStep.label }),
      };
    return variation.addedFault?.step === stepNumber ? { step: index, faults } : { step: index };
  });
  return { steps, without: variation.withDrain ? { processes: variation.withDrain.without } : {} };
}

/** Returns variations that catch bugs the unmodified branch would miss. `run` is the program's run of that branch. */
export function extraVariations(branch: number, run: Run): Variation[] {
  const faultPoints = findFaultPoints(run).filter(({ operation }) => isSqlOperation(operation));
  // If the program sends no COMMIT, move the lesson's COMMIT fault to the autocommit statement that writes.
  const movedCommitFaults = run.branch.steps.flatMap(({ faults }, index) => {
    const stepPoints = faultPoints.filter(({ step }) => step === index + 1);
    const plannedFault = faults.find(({ operation }) => operation === 'commit')?.fault;
    const lastPoint = stepPoints.findLast(({ operation }) => operation !== 'sql') ?? stepPoints.at(-1);
    if (!plannedFault || !lastPoint || stepPoints.some(({ fault }) => fault !== null)) return [];
    return 'connection' in plannedFault ? [] : [{ ...lastPoint, fault: plannedFault }];
  });
  // The database failure lesson injects no error into COMMIT or a query. Add those errors to its timeout branch, which
  // sends both.
  const timeoutStep = run.branch.steps.findIndex(({ faults }) => faults.some(({ fault }) => 'connection' in fault)) + 1;
  const serverErrorFaults = faultPoints
    .filter(({ step, operation }) => step === timeoutStep && (operation === 'commit' || operation === 'sql'))
    .map((point) => ({ ...point, fault: serverError }));
  // Only `drained` catches a program that keeps reporting `unknown`.
  const unusedProcesses = [...run.world.processes.keys()].filter((name) => !runsProcess(run.branch, name));
  const outcomes = new Map(eventsOf(run.trace, 'concluded').map((event) => [recordName(event.record), event.outcome]));
  // Without the built-in variant, a record that stays unknown may be one that no program can handle.
  const needsDrain =
    !run.branch.invariants.includes('drained') &&
    [...outcomes.values()].includes('unknown') &&
    canBuiltInRun(run.invariants);
  const addedFaults = [...movedCommitFaults, ...serverErrorFaults, ...planLossBeforeDuplicate(run, faultPoints)];
  const faultVariations = addedFaults.map((addedFault): Variation => ({ branch, addedFault }));
  return needsDrain ? [{ branch, withDrain: { without: unusedProcesses } }, ...faultVariations] : faultVariations;
}

/**
 * Returns a fault that exposes in-memory state. The lessons restart a consumer before a failed event is redelivered,
 * which hides that state. So if a branch only delivers one event twice, the last statement of the first delivery is
 * dropped.
 */
function planLossBeforeDuplicate({ trace, branch }: Run, faultPoints: readonly FaultPoint[]): StepFault[] {
  const [first, second, third] = extractDeliveries(trace);
  if (!first || !second || third) return [];
  const isRedelivery = first.process === second.process && first.record.event === second.record.event;
  if (!isRedelivery) return [];
  if (branch.steps.some((step) => step.action === 'restart' && step.actor === first.process)) return [];
  const lastPoint = faultPoints.findLast(({ step, operation }) => step === first.step && operation !== 'rollback');
  return lastPoint ? [{ ...lastPoint, fault: { kind: 'lost-request' } }] : [];
}

/** One variation for each fault at each operation of `run`: the program's statements and its consumer's requests. */
export function singleFaultVariations(
  branch: number,
  run: Run,
  faultsOf: (operation: Operation) => readonly Fault[],
): Variation[] {
  return findFaultPoints(run).flatMap((point) =>
    faultsOf(point.operation)
      .filter((fault) => JSON.stringify(fault) !== JSON.stringify(point.fault))
      .map((fault): Variation => ({ branch, addedFault: { ...point, fault } })),
  );
}

/**
 * Returns one variation per fault and special error at each statement of the last step. Delays are skipped, because
 * they pass in virtual time and a single consumer cannot notice them. Crashes are skipped for a duplicate, which
 * commits nothing.
 */
export function lastStepVariations(
  branch: number,
  run: Run,
  faultsOf: (operation: Operation) => readonly Fault[],
): Variation[] {
  const lastStep = run.branch.steps.length;
  const isDuplicate = extractDeliveries(run.trace).some(({ step, wasStored }) => step === lastStep && wasStored);
  const faultsAt = (operation: Operation): readonly Fault[] => {
    if (!isSqlOperation(operation) || (isDuplicate && operation === 'begin')) return [];
    const faults = faultsOf(operation).filter((fault) => !('until' in fault));
    if (isDuplicate) return faults.filter(({ kind }) => !isCrash(kind) && effectOnRequest(kind) !== 'executed');
    return [...faults, ...(specialErrors[operation] ?? []).map((code): Fault => ({ kind: 'error', code }))];
  };
  return singleFaultVariations(branch, run, faultsAt).filter(({ addedFault }) => addedFault?.step === lastStep);
}

/**
 * Returns variations that inject a second fault into a program's retry, whose statements do not occur in a fault-free
 * run. This is done only after the two most commonly retried faults.
 */
export function retryVariations({ branch, addedFault, precedingFault }: Variation, run: Run): Variation[] {
  if (addedFault?.operation !== 'commit' || precedingFault) return [];
  const isSerializationFailure = addedFault.fault.kind === 'error' && addedFault.fault.code === serializationFailure;
  if (addedFault.fault.kind !== 'lost-reply' && !isSerializationFailure) return [];
  const { step, ...firstFault } = addedFault;
  const faultPoints = findFaultPoints(run).filter((point) => point.step === step && isSqlOperation(point.operation));
  const firstFaultIndex = faultPoints.findIndex(({ fault }) => fault !== null);
  const retryPoints = faultPoints.slice(firstFaultIndex + 1);
  return retryPoints
    .filter(({ operation }) => operation !== 'rollback' && operation !== 'begin')
    .flatMap((point) =>
      [serverError, { kind: 'crash-before' } as const].map(
        (fault): Variation => ({
          branch,
          precedingFault: firstFault,
          addedFault: { ...point, fault },
        }),
      ),
    );
}

/**
 * Lists a run's fault points. A statement sent after a wait belongs to the step that ran its process, not to the step
 * that ended the wait.
 */
function findFaultPoints({ trace, world }: Run): FaultPoint[] {
  const faultPoints: FaultPoint[] = [];
  const runSteps = new Map<string | null, number>();
  for (const { began, events } of groupBySteps(trace)) {
    if (began.line === null) break;
    const isSkipped = eventsOf(events, 'step-skipped').some(({ why }) => why === 'waiting');
    const isExternalHandler = world.processes.get(began.actor ?? '')?.variant === externalHandlerVariantName;
    if (began.action === 'run' && isExternalHandler && !isSkipped) runSteps.set(began.actor, began.step);
    for (const { actor, name: operation, arrived, client, fault, ofProgram } of eventsOf(events, 'operation')) {
      const step = runSteps.get(actor);
      if (step === undefined || arrived || client === 'not-sent' || ofProgram?.isPassive) continue;
      const previousOccurrences = faultPoints.filter((point) => point.step === step && point.operation === operation);
      faultPoints.push({ step, operation, occurrence: previousOccurrences.length + 1, fault });
    }
  }
  return faultPoints;
}
