// The kills that a quick run must include, in addition to one schedule of each kind.

import { firstFaultPoint, type Schedule, type SideEffect } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { findFirstWork, listConsumers, listSteps } from './consumer-work.ts';
import type { PlanningContext } from './planning.ts';

/** `hold` kills the service before the side effect is applied, and `kill` after it. */
export interface EssentialKill {
  readonly kind: 'hold' | 'kill';
  readonly change: SideEffect;
}

export function isKillAt(schedule: Schedule, { kind, change }: EssentialKill): boolean {
  const faultPoint = firstFaultPoint(schedule);
  return schedule.kind === kind && faultPoint !== null && sideEffectKey(faultPoint.change) === sideEffectKey(change);
}

/** Returns a kill after each process's first commit, and a kill with a record in flight for each consumer group. */
export function findEssentialKills(planning: PlanningContext): EssentialKill[] {
  const stepsByInput = listSteps(planning);
  const consumers = listConsumers(planning);
  const killsInFlight = consumers.flatMap((consumer): EssentialKill[] => {
    const work = stepsByInput
      .map((steps) => findFirstWork(consumer, consumers, steps))
      .find(({ length }) => length > 0);
    if (work) return work.map(({ effect }) => ({ kind: 'hold', change: effect }));
    // If a group's work is invisible, a record is in flight right after the service produces it.
    return consumer.topics.map((topic) => ({ kind: 'kill', change: { kind: 'produce', topic } }));
  });
  return [...findFirstCommits(planning).map((change) => ({ kind: 'kill', change }) as const), ...killsInFlight];
}

/** A commit of an unknown process may be that process's first. */
function findFirstCommits({ faultPoints, service }: PlanningContext): SideEffect[] {
  const commits = faultPoints.byInput
    .flat()
    .flatMap(({ faultPoint }) => (faultPoint.change.kind === 'commit' ? faultPoint : []));
  const writers = commits.map(({ process, change }) =>
    service.processes.length === 1 ? '' : (process ?? sideEffectKey(change)),
  );
  return commits.flatMap(({ change }, index) => (writers.indexOf(writers[index] ?? '') === index ? change : []));
}
