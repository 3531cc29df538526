import { useLayoutEffect } from 'preact/hooks';
import type { PictureQuestion } from '../../simulator/picture/picture.ts';
import { isChallengePage } from '../course/lesson-page.ts';
import { openStore } from '../work/open-store.ts';
import { sharedPairs } from './align.ts';
import type { Run } from './runs.ts';
import type { Playback } from './use-playback.ts';

/**
 * Records what the displayed screen means for the student's progress, however they got there. It runs only when they
 * move, so that a reset in another tab is not undone.
 */
export function useReadingProgress({ course, quiz, runs, run, other, sides, screen, requestedScreen }: Playback): void {
  useLayoutEffect(() => {
    const passed = sides.flatMap((shown, side) => listPassedQuestions(runs, shown, screen.at[side] ?? 0));
    for (const question of passed) quiz.reveal(question);
    // The end of any branch marks the lesson as read, because the others are optional.
    if (screen.kind === 'end' && course && !isChallengePage(course)) openStore(course.id).markRead(course.lesson);
  }, [requestedScreen, run, other]);
}

/** An edited run or another variant asks no questions, but it shows their answers as far as it matches the lesson. */
function listPassedQuestions(runs: readonly Run[], shown: Run, at: number): PictureQuestion[] {
  if (at === 0) return [];
  return runs
    .filter(({ branch }) => branch === shown.branch)
    .flatMap(({ picture: { moments } }) => {
      if (!moments.some(({ question }) => question)) return [];
      const pairs = sharedPairs(shown.picture.moments, moments);
      const [, seenCount = 0] = pairs.find(([count]) => count === at) ?? pairs.at(-1) ?? [];
      return moments.slice(0, seenCount).flatMap(({ question }) => question ?? []);
    });
}
