// Shows the user's progress in the table of contents, and exports it as a results file.

import type { Language } from '../../common/model/text.ts';
import { type AnswerKey, scoreLessons } from '../../course/gradebook/lesson-scores.ts';
import type { Score } from '../../course/progress.ts';
import { cleanName, renderResultsFile, resultsFileName } from '../../course/results-file.ts';
import { courseLessons } from '../../simulator/catalog/course.ts';
import { openStore } from '../work/open-store.ts';
import { isOpenQuestion, type PageProgress } from '../work/work-store.ts';
import { showChanges, trackStarters } from './change-notices.ts';
import { showPath, showWins } from './path-progress.ts';

const en = {
  read: '✓ read',
  answers: (answered: number, total: number, right: number) => `${answered} of ${total} answered, ${right} correct`,
  inOtherBranches: (count: number) =>
    count === 1 ? '1 question is in another branch' : `${count} questions are in other branches`,
  lessons: (read: number, total: number) => `${read} of ${total} lessons read`,
  next: 'Continue:',
  needsName: 'Type your name.',
  saved: (file: string) => `Your browser is downloading ${file}. Send this file to your teacher.`,
  forget: 'Reset this course? This deletes your answers and wins, and your code and moves in every challenge.',
};

const ru: typeof en = {
  read: '✓ прочитан',
  answers: (answered, total, right) => `ответов:\u00a0${answered}\u00a0из\u00a0${total}, верных:\u00a0${right}`,
  inOtherBranches: (count) => `вопросов в других ветках:\u00a0${count}`,
  lessons: (read, total) => `Прочитано уроков: ${read} из ${total}`,
  next: 'Продолжить:',
  needsName: 'Введите имя.',
  saved: (file) => `Браузер сохраняет файл ${file}. Отправьте его преподавателю.`,
  forget: 'Стереть прогресс в этом курсе? Пропадут ответы и победы, а также ваш код и ходы во всех задачах.',
};

const findElement = <Found extends HTMLElement>(selector: string) => document.querySelector(selector) as Found;
const { course = '', answerKey: answerKeyJson = '' } = findElement('main').dataset;
const answerKey: AnswerKey = JSON.parse(answerKeyJson);
const store = openStore(course);
const form = findElement<HTMLFormElement>('.results form');
const nameField = findElement<HTMLInputElement>('.results input');
const status = findElement('.results [role=status]');
const startLink = findElement<HTMLAnchorElement>('.start');
const initialStartLink = { href: startLink.getAttribute('href') ?? '', label: [...startLink.childNodes] };
const cards = new Map([...document.querySelectorAll<HTMLElement>('[data-id]')].map((card) => [card.dataset.id, card]));

const words = () => ({ en, ru })[document.documentElement.lang as Language];

/** Renders the progress and sets the start button's URL, without the language. */
export function showProgress(): void {
  const progress = store.readProgress();
  const scores = scoreLessons(answerKey, progress);
  const lessons = scores.lessons.map((lesson) => ({ ...lesson, card: cards.get(lesson.id) as HTMLElement }));
  const isRead = (lesson: (typeof lessons)[number]) => lesson.isRead;
  for (const lesson of lessons) {
    lesson.card.toggleAttribute('data-read', lesson.isRead);
    const state = [
      lesson.isRead && words().read,
      answersText(lesson),
      lesson.isRead && branchesText(lesson.id, progress),
    ];
    lesson.card.querySelector('.state')?.replaceChildren(state.filter(Boolean).join(' · '));
  }
  for (const counter of document.querySelectorAll<HTMLElement>('nav [data-chapter]')) {
    const chapterLessons = lessons.filter(({ card }) => card.closest('section')?.id === counter.dataset.chapter);
    counter.textContent = chapterLessons.some(isRead)
      ? `${chapterLessons.filter(isRead).length}/${chapterLessons.length}`
      : '';
  }
  const answers = answersText(scores);
  const path = showPath(progress);
  const hasWins = showWins(progress);
  const hasBegun =
    lessons.some(({ answered }) => answered > 0) || lessons.some(isRead) || hasWins || path?.hasBegun === true;
  const totals = [words().lessons(scores.read, lessons.filter(({ isCounted }) => isCounted).length), answers]
    .filter(Boolean)
    .join(' · ');
  for (const element of document.querySelectorAll('.totals')) element.textContent = hasBegun ? totals : '';
  if (path && hasBegun) findElement('.intro .totals').textContent = path.summary;
  showChanges(store, courseLessons(answerKey));
  const problem = store.findProblem();
  for (const note of document.querySelectorAll<HTMLElement>('.no-storage'))
    note.hidden = note.dataset.problem !== problem;
  findElement('.nothing-yet').hidden = hasBegun || problem !== null;
  // Code or an opened solution is not progress, but the student must be able to reset it.
  form.hidden = !hasBegun && store.isEmpty();
  status.textContent = '';
  nameField.value ||= progress.name;
  const firstUnread = lessons.find((lesson) => !isRead(lesson));
  const nextLink = path?.next ?? firstUnread?.card.querySelector('a');
  showStart(hasBegun ? nextLink : null);
}

function answersText({ answered, questions, right }: Score): string {
  return answered > 0 ? words().answers(answered, questions, right) : '';
}

/** A lesson is read after its first branch, so the student may not know of the questions in the others. */
function branchesText(id: string, progress: PageProgress): string {
  const questions = courseLessons(answerKey).find((lesson) => lesson.id === id)?.questions ?? [];
  const count = questions.filter(({ key, isInLaterBranch }) => isInLaterBranch && isOpenQuestion(progress, key)).length;
  return count > 0 ? words().inOtherBranches(count) : '';
}

function showStart(next: HTMLAnchorElement | null | undefined): void {
  startLink.setAttribute('href', next?.getAttribute('href') ?? initialStartLink.href);
  startLink.replaceChildren(
    ...(next ? [`${words().next} `, ...next.cloneNode(true).childNodes] : initialStartLink.label),
  );
}

/** Calls `refresh` to redraw the table of contents after a change in this tab or another. */
export function watchProgress(refresh: () => void): void {
  nameField.addEventListener('input', () => nameField.setCustomValidity(''));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const name = cleanName(nameField.value);
    nameField.setCustomValidity(name === '' ? words().needsName : '');
    if (!form.reportValidity()) return;
    store.setName(name);
    const file = resultsFileName({ course, name });
    download(file, renderResultsFile({ ...store.readProgress(), course, name }));
    status.textContent = words().saved(file);
  });
  findElement('.forget').addEventListener('click', () => {
    if (!confirm(words().forget)) return;
    form.reset();
    store.reset();
  });
  trackStarters(store);
  store.subscribe(refresh);
}

function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
}
