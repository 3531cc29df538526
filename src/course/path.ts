// A student's position on the learning path. The browser page also imports this file, so it must not use `platform`.

import type { CourseProgress } from './progress.ts';

interface EntryRef {
  readonly id: string;
}

/** The fields of a stop that are needed to compute progress. */
export interface Stop<Entry extends EntryRef = EntryRef> {
  /** The final stop has no lesson. */
  readonly lesson?: Entry | undefined;
  readonly minutes: number;
  readonly challenges: readonly Entry[];
}

export interface PathPosition<Entry> {
  /** The next lesson or challenge; undefined once all are completed. */
  readonly next: Entry | undefined;
  readonly hasBegun: boolean;
  readonly minutesLeft: number;
}

export function totalMinutes(path: readonly Stop[]): number {
  return path.reduce((sum, { minutes }) => sum + minutes, 0);
}

/**
 * Finds the student's position on the learning path. A skipped challenge is suggested again only after the last lesson,
 * and before the final challenge.
 */
export function findPathPosition<Entry extends EntryRef>(
  path: readonly Stop<Entry>[],
  { done, wins = [] }: Pick<CourseProgress, 'done' | 'wins'>,
): PathPosition<Entry> {
  const isUnread = ({ lesson }: Stop) => lesson !== undefined && !done.includes(lesson.id);
  const openChallenges = (stop: Stop<Entry> | undefined) =>
    stop?.challenges.filter(({ id }) => !wins.includes(id)) ?? [];
  const lessonStops = path.filter(({ lesson }) => lesson);
  const nextLessonStop = lessonStops.find(isUnread);
  const finishedCount = nextLessonStop ? lessonStops.indexOf(nextLessonStop) : lessonStops.length;
  const [currentChallenge] = openChallenges(lessonStops[finishedCount - 1]);
  const [firstOpenChallenge] = path.flatMap(openChallenges);
  // The lesson and each of its challenges take equal shares of a stop's minutes.
  const fractionLeft = (stop: Stop<Entry>) => {
    const entryCount = (stop.lesson ? 1 : 0) + stop.challenges.length;
    const entriesLeft = (isUnread(stop) ? 1 : 0) + openChallenges(stop).length;
    return entriesLeft / entryCount;
  };
  return {
    next: currentChallenge ?? nextLessonStop?.lesson ?? firstOpenChallenge,
    hasBegun: path.some((stop) => fractionLeft(stop) < 1),
    minutesLeft: Math.ceil(path.reduce((sum, stop) => sum + stop.minutes * fractionLeft(stop), 0)),
  };
}
