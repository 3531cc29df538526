import type { Chapter, Course } from '../../course/course.js';
import { LANGUAGES, type Language, type LocalText, toOneLine } from '../../model/text.js';
import { escapeHtml, htmlDocument, type PageCode } from './markup.js';

const labels = {
  start: { en: 'Start the first lesson', ru: 'Начать с первого урока' },
  lab: {
    en: 'Every lesson is a laboratory: PostgreSQL runs in your browser tab, with nothing to install.',
    ru: 'В каждом уроке можно экспериментировать: PostgreSQL работает прямо во вкладке, ничего устанавливать не нужно.',
  },
  chapters: { en: 'Chapters', ru: 'Главы' },
  language: { en: 'English', ru: 'Русский' },
} satisfies Record<string, LocalText>;

/** Each opens a panel of the laboratory. */
const invitations = {
  break: { en: 'Cause a failure yourself', ru: 'Устроить свой сбой' },
  write: { en: 'Edit a scenario', ru: 'Изменить сценарий' },
  search: { en: 'Search for a bug', ru: 'Найти баг' },
} satisfies Record<string, LocalText>;

export function lessonAddress(id: string): string {
  return `${id}.html`;
}

/** The course's table of contents. It holds both languages, and `src/page/course` shows one of them. */
export function renderCourseIndex({ title, about, chapters }: Course, lang: Language, code: PageCode): string {
  const buttons = LANGUAGES.map(
    (each) => `<button type="button" lang="${each}" aria-pressed="${each === lang}">${labels.language[each]}</button>`,
  );
  const links = chapters.map((chapter) => `<li><a href="#${chapter.id}">${inBoth(chapter.title)}</a></li>`);
  const first = chapters[0]?.lessons[0];
  const body = `<header><b>inbox-sim</b>${buttons.join('')}</header>
<main>
<div class="intro">
<h1>${inBoth(title)}</h1>
${about ? `<p>${inBoth(about)}</p>` : ''}
${first ? `<a class="start" data-lesson href="${lessonAddress(first.id)}">${inBoth(labels.start)}</a>${invitation(first.id)}` : ''}
</div>
<nav aria-labelledby="chapters">
<h2 id="chapters">${inBoth(labels.chapters)}</h2>
<ol>${links.join('\n')}</ol>
</nav>
<div>${chapters.map((chapter, index) => chapterSection(chapter, index + 1)).join('\n')}</div>
</main>`;
  return htmlDocument({ lang, title: title[lang], body, ...code });
}

function invitation(lesson: string): string {
  const links = Object.entries(invitations).map(
    ([panel, text]) => `<a data-lesson href="${lessonAddress(lesson)}#panel=${panel}">${inBoth(text)}</a>`,
  );
  return `<div class="invitation"><p>${inBoth(labels.lab)}</p>${links.join('\n')}</div>`;
}

function chapterSection(chapter: Chapter, number: number): string {
  const cards = chapter.lessons.map(
    ({ id, title, teaches }, index) => `<li>
<h3><a data-lesson href="${lessonAddress(id)}">${inBoth(title)}</a></h3>
<p>${inBoth(teaches)}</p>
<small>${number}.${index + 1} · ${id}</small>
</li>`,
  );
  return `<section id="${chapter.id}">
<h2>${number}. ${inBoth(chapter.title)}</h2>
<ol>${cards.join('\n')}</ol>
</section>`;
}

function inBoth(text: LocalText): string {
  return LANGUAGES.map((lang) => `<span lang="${lang}">${escapeHtml(toOneLine(text[lang]))}</span>`).join('');
}
