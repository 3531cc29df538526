// What the Next button and the Right arrow key do.

import { nextLink } from '../course/lesson-page.ts';
import { isEmbeddedPage } from '../site/embedding.ts';
import type { Playback } from './use-playback.ts';

/** Returns the page of the course that follows the last screen; null while Next stays on this page. */
export function findExit(playback: Playback): { readonly href: string; readonly label: string } | null {
  const { lang, words, screen, continuation, course, wonCourse, run, other } = playback;
  if (screen.kind !== 'end' || continuation || other || isEmbeddedPage()) return null;
  const courseLink = nextLink(wonCourse ?? course, lang);
  if (courseLink) return courseLink;
  const lessons = run.original ? [] : (course?.lessons ?? []);
  const index = lessons.findIndex(({ id }) => id === run.lesson);
  const lesson = index < 0 ? undefined : lessons[index + 1];
  return lesson ? { href: `${lesson.address}#lang=${lang}`, label: words.continueTo.lesson } : null;
}

export function pressNext(playback: Playback): void {
  const exit = findExit(playback);
  if (exit) location.assign(exit.href);
  else playback.next();
}
