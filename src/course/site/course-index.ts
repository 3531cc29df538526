import { escapeHtml, htmlDocument, type PageCode } from '../../common/html/markup.ts';
import { LANGUAGES, type Language, type LocalText } from '../../common/model/text.ts';
import { bundledCourseId, type Chapter, type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { toAnswerKey } from '../gradebook/lesson-scores.ts';
import { maxNameLength } from '../results-file.ts';
import { lessonAttributes, lessonLink, lessonUrl, renderBilingual } from './course-markup.ts';
import { backToPath, challengeLine, pathParts } from './course-path.ts';
import { renderDuplicatePicture } from './duplicate-picture.ts';

const labels = {
  start: { en: 'Start the first lesson', ru: 'Начать с первого урока' },
  playground: {
    en: 'Every lesson has a playground: PostgreSQL runs in your browser tab, with nothing to install.',
    ru: 'В каждом уроке можно экспериментировать: PostgreSQL работает прямо во вкладке, ничего устанавливать не нужно.',
  },
  chapters: { en: 'Chapters', ru: 'Главы' },
  homework: { en: 'Homework', ru: 'Домашнее задание' },
  results: { en: 'Your results', ru: 'Ваши результаты' },
  nothingYet: {
    en: 'This browser remembers the lessons that you read to the end, and your first answer to each question. You can then save them here as a file for your teacher.',
    ru: 'Браузер запоминает уроки, которые вы дочитали до конца, и ваш первый ответ на каждый вопрос. Потом их можно будет сохранить здесь в файл для преподавателя.',
  },
  noStorage: {
    en: 'This browser does not let the site store anything, so your progress and answers are not remembered. To hand in results, allow site data or use another browser.',
    ru: 'Браузер не разрешает сайту хранить данные, поэтому прогресс и ответы не запоминаются. Чтобы сдать результаты, разрешите хранение данных или откройте курс в другом браузере.',
  },
  fullStorage: {
    en: 'The browser’s storage for this site is full, so new answers and code are not remembered. Save your results and your code to files. Then delete the playground drafts that you no longer need, or free some disk space.',
    ru: 'Хранилище браузера для этого сайта заполнено, поэтому новые ответы и код не запоминаются. Сохраните результаты и код в файлы. Затем удалите ненужные черновики в плейграунде или освободите место на диске.',
  },
  name: { en: 'Your name, as your teacher knows it', ru: 'Фамилия и имя, как в списке группы' },
  save: { en: 'Save my results', ru: 'Сохранить результаты' },
  forget: { en: 'Reset my progress', ru: 'Стереть прогресс' },
  language: { en: 'English', ru: 'Русский' },
} satisfies Record<string, LocalText>;

/** Labels of the links that open playground panels. */
const playgroundLinkLabels = {
  break: { en: 'Cause a failure yourself', ru: 'Устроить свой сбой' },
  write: { en: 'Edit a scenario', ru: 'Изменить сценарий' },
  search: { en: 'Search for a bug', ru: 'Найти баг' },
} satisfies Record<string, LocalText>;

const offlineLabels = {
  saving: { en: 'Saving the course for offline use…', ru: 'Сохраняем курс для работы офлайн…' },
  ready: { en: '✓ The course is ready for offline use.', ru: '✓ Курс доступен офлайн.' },
  failed: {
    en: 'The course is not saved for offline use yet. Reload the page to try again.',
    ru: 'Курс пока не сохранён для работы офлайн. Обновите страницу, чтобы повторить.',
  },
} satisfies Record<string, LocalText>;

interface IndexOptions {
  readonly installHtml?: string | undefined;
  readonly detectsLanguage?: boolean;
  /** The playground directory, if the page stores the whole course for offline use. */
  readonly offlineRelease?: string | undefined;
}

/**
 * Renders the course's table of contents in both languages. `src/page/course` shows one language and fills in the
 * reader's progress. Lesson summaries and ids are not shown, because they may reveal quiz answers.
 */
export function renderCourseIndex(
  course: Course,
  lang: Language,
  code: PageCode,
  { installHtml = '', detectsLanguage = false, offlineRelease }: IndexOptions = {},
): string {
  const { id, title, about, chapters, homework } = course;
  const path = pathParts(course);
  const buttons = LANGUAGES.map(
    (language) =>
      `<button type="button" lang="${language}" aria-pressed="${language === lang}">${labels.language[language]}</button>`,
  );
  const links = chapters.map(
    (chapter) =>
      `<li><a href="#${chapter.id}">${renderBilingual(chapter.title)} <small data-chapter="${chapter.id}"></small></a></li>`,
  );
  const firstLesson = courseLessons(course)[0]?.id ?? '';
  // Pick a lesson with a program: fault injection and exploration show little when all steps are scripted.
  const lessonWithProgram = courseLessons(course).find(({ variants }) => variants.length > 0)?.id;
  const playgroundLinks = renderPlaygroundLinks(lessonWithProgram ?? firstLesson);
  const pathSections = path ? `${path.sections}\n${playgroundLinks}\n` : '';
  const chapterSections = chapters.map((chapter, index) => chapterSection(chapter, index + 1));
  // Fixed element ids contain an underscore, so they cannot collide with chapter ids.
  const body = `<header${detectsLanguage ? ' data-detects-language' : ''}><b>inbox-sim</b>${buttons.join('')}</header>
<main data-course="${id}" data-answer-key="${escapeHtml(JSON.stringify(toAnswerKey(course)))}"${path ? ' class="with-path"' : ''}>
<div class="intro">
<h1>${renderBilingual(title)}</h1>
${id === bundledCourseId ? renderDuplicatePicture() : ''}
${about ? `<p>${renderBilingual(about)}</p>` : ''}
<p class="no-storage" data-problem="blocked" role="note" hidden>${renderBilingual(labels.noStorage)}</p>
<p class="no-storage" data-problem="full" role="note" hidden>${renderBilingual(labels.fullStorage)}</p>
<a class="start" data-lesson href="${lessonUrl(firstLesson)}">${renderBilingual(labels.start)}</a>
<a class="totals" href="#your_results"></a>
${offlineRelease ? renderOfflineStatus(offlineRelease) : ''}${path ? '' : playgroundLinks}
</div>
<nav aria-labelledby="all_chapters">
${path?.navigation ?? `<h2 id="all_chapters">${renderBilingual(labels.chapters)}</h2>`}
<ol>${links.join('\n')}</ol>
${homework.length > 0 ? `<a href="#homework">${renderBilingual(labels.homework)}</a>` : ''}
<a href="#your_results">${renderBilingual(labels.results)}</a>
</nav>
<div>${pathSections}${chapterSections.join('\n')}
${homework.length > 0 ? homeworkSection(course) : ''}
${installHtml}${resultsSection}</div>
</main>`;
  return htmlDocument({ lang, title: title[lang], body, ...code });
}

function renderOfflineStatus(release: string): string {
  const statuses = Object.entries(offlineLabels).map(
    ([status, text]) => `<p data-status="${status}">${renderBilingual(text)}</p>`,
  );
  return `<div class="offline" aria-live="polite" data-release="${release}">${statuses.join('')}</div>\n`;
}

function renderPlaygroundLinks(lesson: string): string {
  const links = Object.entries(playgroundLinkLabels).map(
    ([panel, text]) => `<a data-lesson href="${lessonUrl(lesson)}#panel=${panel}">${renderBilingual(text)}</a>`,
  );
  return `<div class="invitation"><p>${renderBilingual(labels.playground)}</p>${links.join('\n')}</div>`;
}

function chapterSection(chapter: Chapter, number: number): string {
  const cards = chapter.lessons.map(
    (lesson, index) => `<li ${lessonAttributes(lesson)}>
<h3>${lessonLink(lesson)}</h3>
<p class="state"></p>
<small>${number}.${index + 1}</small>
</li>`,
  );
  const challenges = (chapter.challenges ?? []).map(
    (challenge) => `${challengeLine(challenge, { isOptional: true })}\n`,
  );
  return `<section id="${chapter.id}">
<h2>${number}. ${renderBilingual(chapter.title)}</h2>
${chapter.audience ? `<p class="audience">${renderBilingual(chapter.audience)}</p>\n` : ''}<ol>${cards.join('\n')}</ol>
${challenges.join('')}</section>`;
}

function homeworkSection(course: Course): string {
  const tasks = course.homework.map(
    ({ title, text, commands }, index) => `<li>
<h3>${renderBilingual(title)}</h3>
<p>${renderBilingual(text)}</p>
${commands.length > 0 ? `<pre>${commands.map((command) => `<code>${escapeHtml(command)}</code>`).join('\n')}</pre>` : ''}
${backToPath(course, index)}</li>`,
  );
  return `<section id="homework" class="homework">
<h2>${renderBilingual(labels.homework)}</h2>
<ol>${tasks.join('\n')}</ol>
</section>`;
}

const resultsSection = `<section id="your_results" class="results">
<h2>${renderBilingual(labels.results)}</h2>
<p class="totals"></p>
<p class="nothing-yet">${renderBilingual(labels.nothingYet)}</p>
<p class="no-storage" data-problem="blocked" hidden>${renderBilingual(labels.noStorage)}</p>
<p class="no-storage" data-problem="full" hidden>${renderBilingual(labels.fullStorage)}</p>
<form hidden novalidate>
<label>${renderBilingual(labels.name)}<input name="name" autocomplete="name" maxlength="${maxNameLength}"></label>
<button>${renderBilingual(labels.save)}</button>
<button type="button" class="forget">${renderBilingual(labels.forget)}</button>
</form>
<p role="status"></p>
</section>`;
