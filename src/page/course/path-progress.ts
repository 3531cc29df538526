// Shows the user's position on the learning path in the table of contents.

import type { Language } from '../../common/model/text.ts';
import { pathWordings } from '../../course/messages/path-wordings.ts';
import { findPathPosition } from '../../course/path.ts';
import type { PageProgress } from '../work/work-store.ts';

const pathItems = [...document.querySelectorAll<HTMLElement>('.path [data-minutes]')].map((card) => ({
  lesson: card.dataset.id === undefined ? undefined : { id: card.dataset.id, element: card },
  minutes: Number(card.dataset.minutes),
  challenges: [...card.querySelectorAll<HTMLElement>('[data-challenge]')].map((element) => ({
    id: element.dataset.challenge ?? '',
    element,
  })),
}));

/** Marks the challenges that the user won, on the learning path and in the chapters. Returns whether there are any. */
export function showWins({ wins = [] }: PageProgress): boolean {
  const words = pathWordings[document.documentElement.lang as Language];
  for (const element of document.querySelectorAll<HTMLElement>('[data-challenge]')) {
    const isWon = wins.includes(element.dataset.challenge ?? '');
    element.toggleAttribute('data-won', isWon);
    element.querySelector('b')?.replaceChildren(isWon ? words.won : '');
  }
  return document.querySelector('[data-won]') !== null;
}

/** Returns the link to the next item and a summary of what remains, or null if the course has no learning path. */
export function showPath(progress: PageProgress) {
  if (pathItems.length === 0) return null;
  const words = pathWordings[document.documentElement.lang as Language];
  // A challenge whose solution was opened can no longer be won, so the path must not wait for it.
  const wins = [...(progress.wins ?? []), ...progress.solutions];
  const { next, hasBegun, minutesLeft } = findPathPosition(pathItems, { ...progress, wins });
  for (const { lesson, challenges } of pathItems) {
    for (const entry of [lesson, ...challenges]) entry?.element.toggleAttribute('data-next', entry === next);
  }
  return {
    hasBegun,
    next: next?.element.querySelector('a'),
    summary: next ? `${words.title}: ${words.remainingTime(minutesLeft)}` : words.finished,
  };
}
