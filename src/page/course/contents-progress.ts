// Shows the user's progress in the table of contents, and exports it as a results file.

import type { Language } from '../../common/model/text.js';
import { cleanName, renderResultsFile, resultsFileName } from '../../simulator/course/results-file.js';
import { showPath, showWins } from './path-progress.js';
import { type PageProgress, StoredProgress } from './stored-progress.js';

const en = {
  read: '✓ read',
  answers: (answered: number, total: number, right: number) => `${answered} of ${total} answered, ${right} correct`,
  lessons: (read: number, total: number) => `${read} of ${total} lessons read`,
  next: 'Continue:',
  needsName: 'Type your name.',
  saved: (file: string) => `Your browser is downloading ${file}. Send this file to your teacher.`,
  forget: 'Reset your lessons, answers and challenge wins for this course?',
};

const ru: typeof en = {
  read: '✓ прочитан',
  answers: (answered, total, right) => `ответов:\u00a0${answered}\u00a0из\u00a0${total}, верных:\u00a0${right}`,
  lessons: (read, total) => `Прочитано уроков: ${read} из ${total}`,
  next: 'Продолжить:',
  needsName: 'Введите имя.',
  saved: (file) => `Браузер сохраняет файл ${file}. Отправьте его преподавателю.`,
  forget: 'Стереть отметки о прочитанных уроках, решённых задачах и ваши ответы в этом курсе?',
};

const course = document.querySelector('main')?.dataset.course ?? '';
const store = new StoredProgress(course);
const findElement = <Found extends HTMLElement>(selector: string) => document.querySelector(selector) as Found;
const form = findElement<HTMLFormElement>('.results form');
const nameField = findElement<HTMLInputElement>('.results input');
const status = findElement('.results [role=status]');
const startLink = findElement<HTMLAnchorElement>('.start');
const initialStartLink = { href: startLink.getAttribute('href') ?? '', label: [...startLink.childNodes] };
const lessons = [...document.querySelectorAll<HTMLElement>('[data-id]')].map((card) => ({
  card,
  id: card.dataset.id ?? '',
  keys: card.dataset.questions?.split(' ').filter(Boolean) ?? [],
}));

const words = () => ({ en, ru })[document.documentElement.lang as Language];

/** Renders the progress and sets the start button's URL, without the language. */
export function showProgress(): void {
  const progress = store.read();
  const isRead = ({ id }: { readonly id: string }) => progress.done.includes(id);
  for (const lesson of lessons) {
    lesson.card.toggleAttribute('data-read', isRead(lesson));
    const state = [isRead(lesson) && words().read, answersText(progress, lesson.keys)];
    lesson.card.querySelector('.state')?.replaceChildren(state.filter(Boolean).join(' · '));
  }
  for (const counter of document.querySelectorAll<HTMLElement>('nav [data-chapter]')) {
    const chapterLessons = lessons.filter(({ card }) => card.closest('section')?.id === counter.dataset.chapter);
    counter.textContent = chapterLessons.some(isRead)
      ? `${chapterLessons.filter(isRead).length}/${chapterLessons.length}`
      : '';
  }
  const countedLessons = findCountedLessons(progress);
  const answers = answersText(
    progress,
    countedLessons.flatMap(({ keys }) => keys),
  );
  const path = showPath(progress);
  const hasWins = showWins(progress);
  const hasBegun = lessons.some(isRead) || hasWins || answers !== '' || path?.hasBegun === true;
  const totals = [words().lessons(lessons.filter(isRead).length, countedLessons.length), answers]
    .filter(Boolean)
    .join(' · ');
  for (const element of document.querySelectorAll('.totals')) element.textContent = hasBegun ? totals : '';
  if (path && hasBegun) findElement('.intro .totals').textContent = path.summary;
  const canStore = store.canStore();
  for (const note of document.querySelectorAll<HTMLElement>('.no-storage')) note.hidden = canStore;
  findElement('.nothing-yet').hidden = hasBegun || !canStore;
  form.hidden = !hasBegun;
  status.textContent = '';
  nameField.value ||= progress.name;
  const firstUnread = lessons.find((lesson) => !isRead(lesson));
  const nextLink = path?.next ?? firstUnread?.card.querySelector('a');
  showStart(hasBegun ? nextLink : null);
}

/** As in `inbox-sim results`, the totals include the learning path and the chapters that the reader began. */
function findCountedLessons({ done, answers = {} }: PageProgress): typeof lessons {
  if (!document.querySelector('.path')) return lessons;
  const begunChapters = lessons
    .filter(({ card, id, keys }) => card.closest('.path') || done.includes(id) || keys.some((key) => answers[key]))
    .map(({ card }) => card.closest('section'));
  return lessons.filter(({ card }) => begunChapters.includes(card.closest('section')));
}

function answersText({ answers = {}, right }: PageProgress, keys: readonly string[]): string {
  const answered = keys.filter((key) => answers[key]);
  const rightCount = answered.filter((key) => right.includes(key)).length;
  return answered.length > 0 ? words().answers(answered.length, keys.length, rightCount) : '';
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
    store.change((progress) => ({ ...progress, name }));
    const file = resultsFileName({ course, name });
    download(file, renderResultsFile({ ...store.read(), course, name }));
    status.textContent = words().saved(file);
  });
  findElement('.forget').addEventListener('click', () => {
    if (!confirm(words().forget)) return;
    store.clear();
    form.reset();
    refresh();
  });
  // Ignore probe writes: each refresh probes the storage, so the tabs would keep refreshing each other.
  addEventListener('storage', ({ key }) => {
    if (!key?.endsWith(':probe')) refresh();
  });
  // The Back button may restore this page from the browser's cache, with outdated progress.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) refresh();
  });
}

function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
}
