// Splits the side effects of an input into operations: the work of one request handler, consumer, job worker or relay.

import { inputKindKey, isRequest } from '../model/inputs.ts';
import type { BaselineSummary } from '../model/result.ts';
import type { FaultPoint, SideEffect } from '../model/schedule.ts';
import { externalTarget } from '../model/side-effect.ts';
import { isBusinessEffect } from '../plan/fault-points.ts';
import type { Service } from '../service-file/service.ts';

export interface Operation {
  /** Equal for the same handler on different inputs. */
  readonly key: string;
  /** Equal for operations that handle the same input or event. */
  readonly source: string;
  readonly role: 'request' | 'consumer' | 'worker' | 'relay';
  /** Whether it handles an event or a job that the service created, rather than the input. */
  readonly isDownstream: boolean;
  /** Its side effects in the baseline, in order. */
  readonly faultPoints: readonly FaultPoint[];
}

/** Further equal side effects, as in a fan-out, say nothing new. */
const maxOccurrences = 3;

export const faultPointsOfInput = (input: number, { faultPoints }: BaselineSummary): FaultPoint[] =>
  faultPoints.filter((faultPoint) => faultPoint.input === input && faultPoint.occurrence <= maxOccurrences);

export function findOperations(input: number, baselineSummary: BaselineSummary, service: Service): Operation[] {
  const faultPoints = faultPointsOfInput(input, baselineSummary);
  const commitsOffset = (process: string | undefined) =>
    faultPoints.some((faultPoint) => faultPoint.process === process && faultPoint.change.kind === 'offset-commit');
  // Several groups may consume the input.
  const isWorker = ({ process }: FaultPoint) =>
    areDifferent(process, faultPoints[0]?.process) && !commitsOffset(process);
  const identify = (faultPoint: FaultPoint): Omit<Operation, 'faultPoints'> => {
    const outbox = findRelayedOutbox(faultPoint, faultPoints, baselineSummary);
    if (outbox !== null) return { key: `relay ${outbox}`, source: outbox, role: 'relay', isDownstream: false };
    const topic = findConsumedTopic(faultPoint, faultPoints, baselineSummary);
    const source = topic === null ? inputKindKey(service.input[input]) : JSON.stringify(topic);
    const key = `${source} ${faultPoint.process ?? ''}`;
    if (topic !== null) return { key, source, role: 'consumer', isDownstream: true };
    if (isWorker(faultPoint)) return { key, source, role: 'worker', isDownstream: true };
    return { key, source, role: isRequest(service.input[input]) ? 'request' : 'consumer', isDownstream: false };
  };
  return [...Map.groupBy(faultPoints, (faultPoint) => identify(faultPoint).key).values()].flatMap((ownFaultPoints) =>
    ownFaultPoints.slice(0, 1).map((first) => ({ ...identify(first), faultPoints: ownFaultPoints })),
  );
}

/** Returns the outboxes into which the side effect inserts a row. */
export function filledOutboxes(effect: SideEffect, { outboxes }: BaselineSummary): string[] {
  const writes = effect.kind === 'commit' ? effect.writes : [];
  return writes.flatMap(({ table, kind }) => (kind === 'insert' && outboxes.includes(table) ? table : []));
}

/** Returns the outbox whose row the side effect only claims, marks or deletes. */
function markedOutbox(effect: SideEffect, { outboxes }: BaselineSummary): string | null {
  const writes = effect.kind === 'commit' ? effect.writes : [];
  if (writes.some(({ table, kind }) => kind === 'insert' || !outboxes.includes(table))) return null;
  return writes[0]?.table ?? null;
}

/** Returns the outbox whose relay causes the side effect, or null if no relay does. */
function findRelayedOutbox(
  faultPoint: FaultPoint,
  faultPoints: readonly FaultPoint[],
  summary: BaselineSummary,
): string | null {
  const { change: effect, process } = faultPoint;
  if (effect.kind === 'commit') return markedOutbox(effect, summary);
  const outboxes = faultPoints
    .slice(0, faultPoints.indexOf(faultPoint))
    .flatMap(({ change }) => filledOutboxes(change, summary));
  if (effect.kind === 'confirm') return outboxes.at(-1) ?? effect.source;
  const target = externalTarget(effect);
  if (target === null || summary.directTargets?.includes(target)) return null;
  const feedsTarget = (outbox: string) => {
    const targets = summary.senders?.flatMap((sender) => (sender.outbox === outbox ? sender.to : [])) ?? [];
    const relayProcess = faultPoints.find(({ change }) => markedOutbox(change, summary) === outbox)?.process;
    return (targets.length === 0 || targets.includes(target)) && !areDifferent(process, relayProcess);
  };
  return outboxes.findLast(feedsTarget) ?? null;
}

/**
 * Returns the topic of the event that the side effect handles, or null if it handles the input. It is the latest event
 * that the service published and whose consumer has not finished.
 */
function findConsumedTopic(
  faultPoint: FaultPoint,
  faultPoints: readonly FaultPoint[],
  { groups }: BaselineSummary,
): string | null {
  const { change: effect, process } = faultPoint;
  const earlierFaultPoints = faultPoints.slice(0, faultPoints.indexOf(faultPoint));
  const isHandledByFaultPoint = ({ change }: FaultPoint, index: number) => {
    if (change.kind !== 'produce' || !groups.some(({ topics }) => topics.includes(change.topic))) return false;
    if (effect.kind === 'offset-commit') return effect.topic === change.topic;
    const offsetCommits = faultPoints.filter(
      ({ change: other }) => other.kind === 'offset-commit' && other.topic === change.topic,
    );
    if (offsetCommits.length > 0 && offsetCommits.every((commit) => areDifferent(commit.process, process)))
      return false;
    if (areDifferent(process, faultPoints[0]?.process)) return true;
    // A consumer that commits its offset first has not finished.
    const sincePublished = earlierFaultPoints.slice(index + 1);
    const workIndex = sincePublished.findIndex((other) => isBusinessEffect(other.change));
    const isFinished = (commit: FaultPoint) => workIndex >= 0 && sincePublished.indexOf(commit) > workIndex;
    return offsetCommits.length === 0 ? process === undefined : !offsetCommits.every(isFinished);
  };
  const published = earlierFaultPoints.findLast(isHandledByFaultPoint)?.change;
  return published?.kind === 'produce' ? published.topic : null;
}

/** Whether both processes are known, and differ. */
export const areDifferent = (one: string | undefined, other: string | undefined): boolean =>
  one !== undefined && other !== undefined && one !== other;
