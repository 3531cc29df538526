// Renders the learning path in a site's table of contents.

import type { Language } from '../../common/model/text.ts';
import {
  type CatalogEntry,
  type Course,
  courseLessons,
  type FinalStop,
  type PathStop,
  pathStops,
} from '../../simulator/catalog/course.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import { totalMinutes } from '../path.ts';
import { lessonAttributes, lessonLink, renderBilingual } from './course-markup.ts';

const labels = {
  back: { en: 'The path continues:', ru: 'Дальше по маршруту:' },
  save: { en: 'Save your results for a teacher', ru: 'Сохранить результаты для преподавателя' },
};

function renderMessage(text: (words: (typeof pathWordings)[Language], lang: Language) => string): string {
  return renderBilingual({ en: text(pathWordings.en, 'en'), ru: text(pathWordings.ru, 'ru') });
}

/**
 * Renders the learning path for the sidebar and the page body, above the chapters. Returns null if the course has no
 * path.
 */
export function pathParts(course: Course): { navigation: string; sections: string } | null {
  const { path, final, recap, chapters } = course;
  if (!path) return null;
  const title = renderMessage((words) => words.title);
  const furtherReadingTitle = renderMessage((words) => words.deeper);
  const furtherReadingHeading = `<section id="deeper" class="deeper">
<h2>${furtherReadingTitle}</h2>
<p class="audience">${renderMessage((words) => words.advancedSize(chapters.length, courseLessons({ chapters }).length))}</p>
</section>`;
  const recapLink = recap ? `\n<a href="#recap">${renderMessage((words) => words.recap.name)}</a>` : '';
  return {
    navigation:
      chapters.length > 0
        ? `<a href="#path">${title}</a>${recapLink}\n<h2 id="all_chapters">${furtherReadingTitle}</h2>`
        : `<a id="all_chapters" href="#path">${title}</a>${recapLink}`,
    sections: `<section id="path" class="path">
<h2>${title} <small>${renderMessage((words) => words.size(path.length, totalMinutes(pathStops(course))))}</small></h2>
<ol>${path.map((stop, index) => lessonCard(course, stop, index + 1)).join('\n')}${final ? finalCard(final) : ''}</ol>
${recap ? recapCard(course) : ''}<p id="path_end"><b>${renderMessage((words) => words.end)}</b> <a href="#your_results">${renderBilingual(labels.save)}</a></p>
</section>
${chapters.length > 0 ? furtherReadingHeading : ''}`,
  };
}

function lessonCard(course: Course, { lesson, minutes, challenges, homework }: PathStop, number: number): string {
  const challengeLines = challenges.map((challenge) => challengeLine(challenge));
  const tasks = homework
    .flatMap((index) => course.homework[index] ?? [])
    .map(
      ({ title }) => `<p><a href="#homework">${renderMessage((words, lang) => words.homework(title[lang]))}</a></p>`,
    );
  return `<li ${lessonAttributes(lesson)} data-minutes="${minutes}">
<span class="number">${number}</span>
<h3>${lessonLink(lesson)}</h3>
<small>${renderMessage((words) => words.minutes(minutes))}</small>
<p class="state"></p>
${[...challengeLines, ...tasks].join('\n')}
</li>`;
}

export function challengeLine(challenge: CatalogEntry, { isOptional = false } = {}): string {
  const label = renderMessage((words) => (isOptional ? `${words.optionalChallenge}:` : words.beforeChallenge));
  return `<p data-challenge="${challenge.id}" data-starter="${challenge.starterVersion}">${label} ${lessonLink(challenge)} <b></b></p>`;
}

function finalCard({ minutes, challenges }: FinalStop): string {
  return `
<li class="final" data-minutes="${minutes}">
<span class="number" aria-hidden="true">⚑</span>
<h3>${renderMessage((words) => words.final)}</h3>
<small>${renderMessage((words) => words.minutes(minutes))}</small>
${challenges.map((challenge) => challengeLine(challenge)).join('\n')}
</li>`;
}

/** The recap starts closed, because its rules reveal quiz answers. */
function recapCard(course: Course): string {
  const rules = (course.recap ?? []).map(
    ({ text, lesson }) => `<li><p>${renderBilingual(text)} ${ruleLink(course, lesson)}</p></li>`,
  );
  return `<details id="recap" class="recap">
<summary>${renderMessage((words) => words.recap.title)}</summary>
<ol>${rules.join('\n')}</ol>
</details>
`;
}

/** A lesson on the path is named by its number, so that the recap fits on a phone's screen. */
function ruleLink(course: Course, id: string | undefined): string {
  const lesson = courseLessons(course).find((entry) => entry.id === id);
  if (!lesson) return '';
  const number = (course.path ?? []).findIndex((stop) => stop.lesson.id === id) + 1;
  const numberedTitle = { en: pathWordings.en.recap.lesson(number), ru: pathWordings.ru.recap.lesson(number) };
  return lessonLink(number > 0 ? { ...lesson, title: numberedTitle } : lesson);
}

/** Renders the link from a homework task to the next lesson on the learning path. */
export function backToPath({ path = [], final }: Course, taskIndex: number): string {
  const stopIndex = path.findIndex(({ homework }) => homework.includes(taskIndex));
  const nextLesson = stopIndex < 0 ? undefined : (path[stopIndex + 1]?.lesson ?? final?.challenges[0]);
  return nextLesson ? `<p class="back-to-path">${renderBilingual(labels.back)} ${lessonLink(nextLesson)}</p>\n` : '';
}
