// A lesson teaches a condition by showing it in its steps.

import { limits } from '../../common/base/limits.ts';
import { isError } from '../../common/model/fault.ts';
import { CONDITIONS, type Condition } from '../../common/model/survives.ts';
import type { Scenario, Step } from '../scenario/scenario.ts';
import { type Course, pathStops } from './course.ts';

type Lesson = Pick<Scenario, 'processes' | 'actors' | 'branches'>;

const isShownBy: Record<Condition, (steps: readonly Step[], lesson: Lesson) => boolean> = {
  duplicates: (steps) => hasRepeat(listInputs(steps)),
  races: (steps, { processes, actors }) => {
    const workers = [...processes, ...actors.filter(({ name }) => fetches(name, steps))];
    const groups = workers.flatMap(({ consumer }) => consumer?.group ?? []);
    return hasRepeat(groups) || hasRepeat(processes.flatMap(({ instanceOf }) => instanceOf ?? []));
  },
  pauses: (steps) => steps.some(({ action }) => action === 'advance' || action === 'freeze'),
  outages: (steps) => steps.flatMap(({ faults }) => faults).filter(({ fault }) => isError(fault.kind)).length > 1,
  // An actor that commits an offset without reading anything resets the group's offsets.
  replay: (steps) => steps.some((step) => step.action === 'commit-offset' && !fetches(step.actor, steps)),
  backlog: (steps) => listInputs(steps).length >= limits.backlog.inputs,
};

export function listShownConditions(lesson: Lesson): Condition[] {
  return CONDITIONS.filter((condition) => lesson.branches.some(({ steps }) => isShownBy[condition](steps, lesson)));
}

/** Returns the conditions that no lesson shows before this challenge, or none if it is not on the learning path. */
export function listUntaughtConditions(course: Pick<Course, 'path' | 'final'>, challengeId: string): Condition[] {
  const stops = pathStops(course);
  const index = stops.findIndex(({ challenges }) => challenges.some(({ id }) => id === challengeId));
  if (index < 0) return [];
  const taught = stops.slice(0, index + 1).flatMap(({ lesson }) => lesson?.shownConditions ?? []);
  return CONDITIONS.filter((condition) => !taught.includes(condition));
}

function listInputs(steps: readonly Step[]): string[] {
  return steps.flatMap((step) => {
    if (step.action === 'produce') return JSON.stringify([step.record.topic, step.record.key, step.record.value]);
    return step.action === 'run' && step.request ? JSON.stringify(step.request) : [];
  });
}

function fetches(actor: string, steps: readonly Step[]): boolean {
  return steps.some((step) => step.action === 'fetch' && step.actor === actor);
}

function hasRepeat(values: readonly string[]): boolean {
  return new Set(values).size < values.length;
}
