// The kills that a quick run must include, in addition to one schedule of each kind.

import type { RecordedSideEffect } from '../harness/journal.js';
import type { GroupSubscription } from '../harness/kafka-view.js';
import { firstFaultPoint, type Schedule, type SideEffect } from '../model/schedule.js';
import { externalTarget, sideEffectKey } from '../model/side-effect.js';
import { isBackground, isBusinessEffect } from './fault-points.js';
import type { PlanningContext } from './planning.js';

/** `hold` kills the service before the side effect is applied, and `kill` after it. */
export interface EssentialKill {
  readonly kind: 'hold' | 'kill';
  readonly change: SideEffect;
}

interface Consumer {
  readonly group: string;
  readonly topics: readonly string[];
  readonly process: string | undefined;
}

/** A side effect in the baseline, with the topics from which the service had received a record of the same input. */
interface Step extends RecordedSideEffect {
  readonly receivedTopics: readonly string[];
}

export function isKillAt(schedule: Schedule, { kind, change }: EssentialKill): boolean {
  const site = firstFaultPoint(schedule);
  return schedule.kind === kind && site !== null && sideEffectKey(site.change) === sideEffectKey(change);
}

/** Returns a kill after each process's first commit, and a kill with a record in flight for each consumer group. */
export function findEssentialKills(planning: PlanningContext): EssentialKill[] {
  const stepsByInput = listSteps(planning);
  const consumers = listConsumers(planning);
  const killsInFlight = consumers.flatMap((consumer): EssentialKill[] => {
    const work = stepsByInput
      .map((steps) => findFirstWork(consumer, consumers, steps))
      .find(({ length }) => length > 0);
    if (work) return work.map((change) => ({ kind: 'hold', change }));
    // If a group's work is invisible, a record is in flight right after the service produces it.
    return consumer.topics.map((topic) => ({ kind: 'kill', change: { kind: 'produce', topic } }));
  });
  return [...findFirstCommits(planning).map((change) => ({ kind: 'kill', change }) as const), ...killsInFlight];
}

/** A commit of an unknown process may be that process's first. */
function findFirstCommits({ faultPoints, service }: PlanningContext): SideEffect[] {
  const commits = faultPoints.byInput.flat().flatMap(({ site }) => (site.change.kind === 'commit' ? site : []));
  const writers = commits.map(({ process, change }) =>
    service.processes.length === 1 ? '' : (process ?? sideEffectKey(change)),
  );
  return commits.flatMap(({ change }, index) => (writers.indexOf(writers[index] ?? '') === index ? change : []));
}

/** Includes the groups that commit offsets without having members. */
function listConsumers({ baseline, faultPoints }: PlanningContext): Consumer[] {
  const committers = faultPoints.byInput
    .flat()
    .flatMap(({ site: { change, process } }) => (change.kind === 'offset-commit' ? { ...change, process } : []));
  const readers: GroupSubscription[] = [...baseline.subscriptions.readers, ...committers];
  return [...new Set(readers.map(({ group }) => group))].map((group) => ({
    group,
    topics: [...new Set(readers.flatMap((reader) => (reader.group === group ? reader.topic : [])))],
    process: committers.find((committer) => committer.group === group)?.process,
  }));
}

/** Leaves out the work of a relay, which may also follow a fetch. */
function listSteps({ baseline }: PlanningContext): Step[][] {
  const { roles } = baseline.checker;
  const outboxes = roles.tablesWithRole('outbox');
  const isRelayWork = (effect: SideEffect) =>
    effect.kind === 'commit'
      ? effect.writes.every(({ table, kind }) => kind !== 'insert' && outboxes.includes(table))
      : roles.outboxTargets().some(({ to }) => to === externalTarget(effect));
  const { checkpoints } = baseline.runs[0];
  return checkpoints.slice(1).map(({ sideEffects }, input) => {
    const earlierEffects = checkpoints.slice(0, input + 1).flatMap((checkpoint) => checkpoint.sideEffects);
    const earlierOffsets = earlierEffects.at(-1)?.fetchedOffsets;
    return sideEffects
      .filter(({ effect }) => !isBackground(effect, baseline) && !isRelayWork(effect))
      .map((recorded) => ({
        ...recorded,
        receivedTopics: [...recorded.fetchedOffsets].flatMap(([partition, offset]) =>
          recorded.followsFetch && earlierOffsets?.get(partition) !== offset ? partition.split(' ', 1) : [],
        ),
      }));
  });
}

/** Returns the group's first side effect. While another group may be the cause, it also returns the next one. */
function findFirstWork(consumer: Consumer, consumers: readonly Consumer[], steps: readonly Step[]): SideEffect[] {
  const mayCause = ({ topics, process }: Consumer, step: Step) =>
    topics.some((topic) => step.receivedTopics.includes(topic)) &&
    (!process || !step.process || process === step.process);
  const rivals = new Set(consumers.filter((other) => other !== consumer));
  const work: SideEffect[] = [];
  for (const step of steps) {
    const { effect } = step;
    if (effect.kind === 'offset-commit') {
      if (effect.group === consumer.group && work.length > 0) break;
      for (const rival of rivals) if (rival.group === effect.group) rivals.delete(rival);
    }
    if (!isBusinessEffect(effect) || !mayCause(consumer, step)) continue;
    work.push(effect);
    if (![...rivals].some((rival) => mayCause(rival, step))) break;
  }
  return work;
}
