// Marks the lessons and challenges in the table of contents that the author changed after the student's work.

import type { Language } from '../../common/model/text.ts';
import { pathWordings } from '../../course/messages/path-wordings.ts';
import type { QuizLesson } from '../../course/progress.ts';
import type { WorkStore } from '../work/work-store.ts';

const challenges = [...document.querySelectorAll<HTMLElement>('[data-challenge]')].map((line) => ({
  line,
  id: line.dataset.challenge ?? '',
  version: line.dataset.starter ?? '',
}));

/** Call this once: a tab that stays open may have an outdated version for work that another tab adds. */
export function trackStarters(store: WorkStore): void {
  for (const { id, version } of challenges) store.trackStarter(id, version);
}

export function showChanges(store: WorkStore, lessons: readonly QuizLesson[]): void {
  const { changed } = pathWordings[document.documentElement.lang as Language];
  const createNotice = (tag: 'p' | 'span', textContent: string) =>
    Object.assign(document.createElement(tag), { className: 'changed', textContent });
  const progress = store.readProgress();
  for (const notice of document.querySelectorAll('.changed')) notice.remove();
  for (const lesson of lessons) {
    if (store.hasChangedQuestion(lesson, progress))
      document.querySelector(`[data-id="${lesson.id}"] .state`)?.after(createNotice('p', changed.question));
  }
  for (const { line, id, version } of challenges) {
    if (store.hasChangedStarter(id, version)) line.append(createNotice('span', changed.challenge));
  }
}
