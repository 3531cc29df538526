// Attributes the side effects of the baseline to consumer groups.

import type { Baseline } from '../baseline/baseline.ts';
import type { RecordedSideEffect } from '../harness/journal.ts';
import type { GroupSubscription } from '../harness/kafka-view.ts';
import type { FaultPoint, SideEffect } from '../model/schedule.ts';
import { externalTarget } from '../model/side-effect.ts';
import { isDeferred } from './deferred-work.ts';
import { isBackground, isBusinessEffect, sortFaultPoints } from './fault-points.ts';
import type { PlanningContext } from './planning.ts';

interface Consumer {
  readonly group: string;
  readonly topics: readonly string[];
  readonly process: string | undefined;
}

/** A side effect in the baseline, with the topics from which the service had received a record of the same input. */
export interface Step extends RecordedSideEffect {
  /** How many side effects the input caused before this one. */
  readonly position: number;
  readonly receivedTopics: readonly string[];
}

/** Includes the groups that commit offsets without having members. */
export function listConsumers({ baseline, faultPoints }: PlanningContext): Consumer[] {
  const committers = faultPoints.byInput
    .flat()
    .flatMap(({ faultPoint: { change, process } }) => (change.kind === 'offset-commit' ? { ...change, process } : []));
  const readers: GroupSubscription[] = [...baseline.subscriptions.readers, ...committers];
  return [...new Set(readers.map(({ group }) => group))].map((group) => ({
    group,
    topics: [...new Set(readers.flatMap((reader) => (reader.group === group ? reader.topic : [])))],
    process: committers.find((committer) => committer.group === group)?.process,
  }));
}

function isRelayWork(effect: SideEffect, { checker: { roles } }: Baseline): boolean {
  if (effect.kind !== 'commit') return roles.outboxTargets().some(({ to }) => to === externalTarget(effect));
  const outboxes = roles.tablesWithRole('outbox');
  return effect.writes.every(({ table, kind }) => kind !== 'insert' && outboxes.includes(table));
}

/** Leaves out the work of a relay, which may also follow a fetch. */
export function listSteps({ baseline, service }: PlanningContext): Step[][] {
  const { checkpoints } = baseline.runs[0];
  return checkpoints.slice(1).map(({ sideEffects }, input) => {
    const earlierEffects = checkpoints.slice(0, input + 1).flatMap((checkpoint) => checkpoint.sideEffects);
    const earlierOffsets = earlierEffects.at(-1)?.fetchedOffsets;
    const sent = service.input[input];
    // The broker may answer a waiting fetch before the produce that gave it the record.
    const mayHaveReceived = (topic: string, position: number) =>
      (sent?.kind === 'send' && sent.topic === topic) ||
      sideEffects.findIndex(({ effect }) => effect.kind === 'produce' && effect.topic === topic) < position;
    return sideEffects
      .map((recorded, position) => ({ ...recorded, position }))
      .filter(({ effect }) => !isBackground(effect, baseline) && !isRelayWork(effect, baseline))
      .map((recorded) => ({
        ...recorded,
        receivedTopics: [...recorded.fetchedOffsets]
          .flatMap(([partition, offset]) =>
            recorded.followsFetch && earlierOffsets?.get(partition) !== offset ? partition.split(' ', 1) : [],
          )
          .filter((topic) => mayHaveReceived(topic, recorded.position)),
      }));
  });
}

/** Returns the group's first side effect. While another group may be the cause, it also returns the next one. */
export function findFirstWork(consumer: Consumer, consumers: readonly Consumer[], steps: readonly Step[]): Step[] {
  const mayCause = ({ topics, process }: Consumer, step: Step) =>
    topics.some((topic) => step.receivedTopics.includes(topic)) &&
    (!process || !step.process || process === step.process);
  const rivals = new Set(consumers.filter((other) => other !== consumer));
  const work: Step[] = [];
  for (const step of steps) {
    const { effect } = step;
    if (effect.kind === 'offset-commit') {
      if (effect.group === consumer.group && work.length > 0) break;
      for (const rival of rivals) if (rival.group === effect.group) rivals.delete(rival);
    }
    if (!isBusinessEffect(effect) || !mayCause(consumer, step)) continue;
    work.push(step);
    if (![...rivals].some((rival) => mayCause(rival, step))) break;
  }
  return work;
}

interface HandlerPoints {
  /** The produce with which the service passes a request or a command on to its own consumer. */
  readonly handover?: FaultPoint | undefined;
  /** A side effect during which a consumer is processing the input. */
  readonly handler?: FaultPoint | undefined;
}

/**
 * After a handover, the fetch and the consumer race with the producer, so their order in the baseline must not decide
 * the result.
 */
export function findHandlerPoints(planning: PlanningContext, input: number): HandlerPoints {
  const { service, baseline, faultPoints, deferredWork } = planning;
  const work = (faultPoints.byInput[input] ?? []).filter(({ faultPoint }) => isBusinessEffect(faultPoint.change));
  const isHandover = ({ change }: FaultPoint) =>
    service.input[input]?.kind !== 'send' &&
    change.kind === 'produce' &&
    baseline.subscriptions.topics.includes(change.topic);
  const first = work.find(({ faultPoint, followsFetch }) => followsFetch || isHandover(faultPoint));
  if (!first || !isHandover(first.faultPoint)) return { handler: first?.faultPoint };
  const consumerWork = work
    .slice(work.indexOf(first) + 1)
    .filter(({ faultPoint: { change } }) => isDeferred(deferredWork, change) && !isRelayWork(change, baseline));
  return { handover: first.faultPoint, handler: sortFaultPoints(consumerWork)[0]?.faultPoint };
}
