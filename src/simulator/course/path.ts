// A student's position on the learning path. The browser page also imports this file, so it must not use `platform`.

import type { CourseProgress } from './progress.js';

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
  const notWon = (stop: Stop<Entry> | undefined) => stop?.challenges.filter(({ id }) => !wins.includes(id)) ?? [];
  const lessonStops = path.filter(({ lesson }) => lesson);
  const unread = lessonStops.findIndex(isUnread);
  const latest = lessonStops[(unread < 0 ? lessonStops.length : unread) - 1];
  // The lesson and each of its challenges take equal shares of a stop's minutes.
  const sharesLeft = (stop: Stop<Entry>) =>
    (Number(isUnread(stop)) + notWon(stop).length) / ((stop.lesson ? 1 : 0) + stop.challenges.length);
  return {
    next: notWon(latest)[0] ?? lessonStops[unread]?.lesson ?? path.flatMap(notWon)[0],
    hasBegun: path.some((stop) => sharesLeft(stop) < 1),
    minutesLeft: Math.ceil(path.reduce((sum, stop) => sum + stop.minutes * sharesLeft(stop), 0)),
  };
}
