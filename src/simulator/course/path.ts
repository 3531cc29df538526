// A student's position on the learning path. The browser page also imports this file, so it must not use `platform`.

import type { CourseProgress } from './progress.js';

interface EntryRef {
  readonly id: string;
}

/** The fields of a stop that are needed to compute progress. */
export interface Stop<Entry extends EntryRef = EntryRef> {
  readonly lesson: Entry;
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
 * Finds the student's position on the learning path. A skipped challenge is suggested again only after the last lesson.
 */
export function findPathPosition<Entry extends EntryRef>(
  path: readonly Stop<Entry>[],
  { done, wins = [] }: Pick<CourseProgress, 'done' | 'wins'>,
): PathPosition<Entry> {
  const isRead = ({ lesson }: Stop) => done.includes(lesson.id);
  const notWon = (stop: Stop<Entry> | undefined) => stop?.challenges.filter(({ id }) => !wins.includes(id)) ?? [];
  const unread = path.findIndex((stop) => !isRead(stop));
  const latest = path[(unread < 0 ? path.length : unread) - 1];
  // The lesson and each of its challenges take equal shares of a stop's minutes.
  const sharesLeft = (stop: Stop<Entry>) =>
    (Number(!isRead(stop)) + notWon(stop).length) / (1 + stop.challenges.length);
  return {
    next: notWon(latest)[0] ?? path[unread]?.lesson ?? path.flatMap(notWon)[0],
    hasBegun: path.some((stop) => sharesLeft(stop) < 1),
    minutesLeft: Math.ceil(path.reduce((sum, stop) => sum + stop.minutes * sharesLeft(stop), 0)),
  };
}
