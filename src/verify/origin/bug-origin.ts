// Finds where a difference starts: the first side effect of the baseline that went wrong, and its operation.

import type { Difference } from '../compare/difference.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import type { FaultPoint, SideEffect } from '../model/schedule.ts';
import { externalTarget, isSameSideEffect, sideEffectKey, sideEffectsIn } from '../model/side-effect.ts';
import { isBusinessEffect } from '../plan/fault-points.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleFinding } from '../verdict/symptoms.ts';
import { causesDifference } from './causes-difference.ts';
import { faultPointsOfInput, filledOutboxes, findOperations, type Operation } from './operations.ts';

export interface BugOrigin {
  readonly faultPoint: FaultPoint;
  readonly operation: Operation;
  /** Where differences start in the other consumers of the same record. */
  readonly parallelFaultPoints: readonly FaultPoint[];
  /** The differing tables, or the topic or stub, that the side effect writes. */
  readonly sinks: readonly string[];
  /** The differences in what the operation writes. The others follow from them. */
  readonly differences: readonly Difference[];
  /** Whether one of the other differences arises in a consumer of the service's own event. */
  readonly reachesConsumer: boolean;
  /** How many more times the side effect occurred than in the baseline; negative if it is missing. */
  surplusOf(effect: SideEffect): number;
}

/** Returns null if the schedule has no difference in anything that the baseline writes. */
export function findBugOrigin(result: ScheduleResult, summary: BaselineSummary, service: Service): BugOrigin | null {
  const finding = scheduleFinding(result);
  if (!finding) return null;
  const { differences } = finding;
  const surplusOf = countSurplus(result, summary);
  // With overlapping inputs, the difference may belong to any of them.
  const { workload } = result.schedule;
  for (const input of new Set([workload.way === 'late-copy' ? workload.input : finding.input, ...sentInputs(result)])) {
    const faultPoints = faultPointsOfInput(input, summary);
    const writers = differences.map((difference) => findWriter(difference, faultPoints, surplusOf));
    const firstWriter = faultPoints.find((faultPoint) => writers.includes(faultPoint));
    if (!firstWriter) continue;
    const missingFaultPoints = faultPoints.filter(({ change }) => isBusinessEffect(change) && surplusOf(change) < 0);
    // A relay that deletes its rows leaves no difference in the outbox.
    const isUnwrittenRow = (missing: FaultPoint) =>
      faultPoints.indexOf(missing) < faultPoints.indexOf(firstWriter) &&
      filledOutboxes(missing.change, summary).length > 0;
    // A failed request should leave nothing, so only what it did write is a difference.
    const isPartialWork = finding.diagnosis.name === 'half-done' && differences.every(({ kind }) => kind === 'extra');
    const faultPoint = missingFaultPoints.find((missing) => isPartialWork || isUnwrittenRow(missing)) ?? firstWriter;
    const operations = findOperations(input, summary, service);
    const operationOf = (writer: FaultPoint | undefined) =>
      operations.find(({ faultPoints: ownFaultPoints }) => writer && ownFaultPoints.includes(writer));
    const operation = operationOf(faultPoint);
    if (!operation) continue;
    const sinks = writtenSinks(faultPoint.change);
    const differingSinks = sinks.filter((name) => differences.some(({ sink }) => sink.name === name));
    const parallelFaultPoints = operations
      .filter((other) => other !== operation && other.role === 'consumer' && other.source === operation.source)
      .flatMap((other) => other.faultPoints.find((otherFaultPoint) => writers.includes(otherFaultPoint)) ?? []);
    return {
      faultPoint,
      operation,
      parallelFaultPoints,
      sinks: differingSinks.length > 0 ? differingSinks : sinks,
      differences: differences.filter((_, index) => (operationOf(writers[index]) ?? operation) === operation),
      reachesConsumer: writers.map(operationOf).some((other) => other !== operation && other?.isDownstream),
      surplusOf,
    };
  }
  return null;
}

function writtenSinks(effect: SideEffect): string[] {
  if (effect.kind === 'commit') return [...new Set(effect.writes.map(({ table }) => table))];
  const target = externalTarget(effect);
  return target === null ? [] : [target];
}

const sentInputs = ({ timeline }: ScheduleResult): number[] => [
  ...new Set(timeline.flatMap((event) => (event.kind === 'input' ? event.index : []))),
];

/** A copy of an input should have the side effects of that input. Among many copies, batches make the counts meaningless. */
function countSurplus(result: ScheduleResult, { faultPoints }: BaselineSummary): BugOrigin['surplusOf'] {
  const { way } = result.schedule.workload;
  if (way === 'long-backlog' || way === 'stress') return () => 0;
  const inputs = result.timeline.filter((event) => event.kind === 'input');
  const countSent = (input: number) =>
    new Set(inputs.filter(({ index }) => index === input).map(({ copy }) => copy)).size;
  const surplusByKey = new Map<string, number>();
  const add = (effect: SideEffect, count: number) =>
    surplusByKey.set(sideEffectKey(effect), (surplusByKey.get(sideEffectKey(effect)) ?? 0) + count);
  for (const { input, change } of faultPoints) add(change, -countSent(input));
  for (const effect of sideEffectsIn(result.timeline)) add(effect, 1);
  return (effect) => surplusByKey.get(sideEffectKey(effect)) ?? 0;
}

/** Of several side effects that write to the sink, prefers one that is missing or repeated. */
function findWriter(
  difference: Difference,
  faultPoints: readonly FaultPoint[],
  surplusOf: BugOrigin['surplusOf'],
): FaultPoint | undefined {
  const { sink } = difference;
  const effects = faultPoints.map(({ change }) => change);
  const writesSink = (effect: SideEffect) =>
    (effect.kind === 'commit') === (sink.kind === 'table') && writtenSinks(effect).includes(sink.name);
  const deviating = faultPoints.find(({ change: effect }, index) => {
    // Of equal side effects, such as the marks of a relay, the last is the one that is missing.
    const recurs = effects.slice(index + 1).some((later) => isSameSideEffect(later, effect));
    return writesSink(effect) && (surplusOf(effect) > 0 || (surplusOf(effect) < 0 && !recurs));
  });
  return deviating ?? faultPoints.find(({ change }) => causesDifference(change, difference, effects));
}
