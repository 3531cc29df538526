// The output of `list`. Lesson summaries are shown only with `isLong`, because they reveal quiz answers.

import { type Language, toOneLine } from '../../common/model/text.ts';
import { wrapHanging, wrapParagraph } from '../../common/text/layout.ts';
import { createPalette } from '../../common/text/paint.ts';
import { adaptExample } from '../../common/text/shell.ts';
import { shorten } from '../../common/text/shorten.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { type CatalogEntry, type Chapter, type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import {
  firstThatFits,
  type Hint,
  hintLines,
  type ListOptions,
  lessonLines,
  runArguments,
  toText,
} from './list-layout.ts';
import {
  formatChallenge,
  furtherReadingLines,
  lessonSign,
  pathOverviews,
  recapHints,
  renderPath,
} from './path-list.ts';

/** The lessons in course order, as JSON. */
export function renderCatalogJson(chapters: readonly Pick<Chapter, 'id' | 'lessons'>[], language: Language): string {
  const list = chapters.flatMap((chapter) =>
    chapter.lessons.map(({ id, title, teaches, variants }) => ({
      id,
      title: title[language],
      teaches: teaches[language],
      theme: chapter.id,
      variants,
    })),
  );
  return `${JSON.stringify(list, null, 2)}\n`;
}

/** Renders every lesson, then the homework. */
export function renderCatalog(course: Course, options: ListOptions): string {
  const parts = [
    ...(course.path ? [renderPath(course, options)] : []),
    ...(course.path && course.chapters.length > 0 ? [toText(furtherReadingLines(course, options))] : []),
    ...course.chapters.map((chapter) => renderChapter(course, chapter, options)),
  ];
  return [...parts, ...(course.homework.length > 0 ? [renderHomework(course, options)] : [])].join('\n');
}

export function renderChapter(course: Course, chapter: Chapter, options: ListOptions): string {
  const { language, columns, color } = options;
  const heading = `${course.chapters.indexOf(chapter) + 1}. ${toOneLine(chapter.title[language])}`;
  return toText([
    ...wrapParagraph(heading, 0, columns).map(createPalette(color).heading),
    ...(chapter.audience
      ? wrapParagraph(toOneLine(chapter.audience[language]), 3, columns).map(createPalette(color).quiet)
      : []),
    ...chapter.lessons.flatMap((lesson) => lessonLines(lesson, options)),
    ...(chapter.challenges ?? []).flatMap((challenge) => wrapHanging(formatChallenge(challenge, options), 5, columns)),
  ]);
}

/** Renders the chapters with their intended audience, without their lessons. */
export function renderFurtherReading(course: Course, options: ListOptions): string {
  const { language, columns, color } = options;
  const { heading, quiet } = createPalette(color);
  return toText([
    ...furtherReadingLines(course, options),
    '',
    ...course.chapters.flatMap(({ title, audience }, index) => [
      ...wrapParagraph(`${index + 1}. ${toOneLine(title[language])}`, 0, columns).map(heading),
      ...(audience ? wrapParagraph(toOneLine(audience[language]), 3, columns).map(quiet) : []),
    ]),
    '',
    ...hintLines([{ label: courseWordings[language].list.chapter, args: 'list 1' }], options),
  ]);
}

export function renderHomework({ homework }: Course, { language, columns, color, launcher }: ListOptions): string {
  const { heading, code } = createPalette(color);
  return toText([
    heading(courseWordings[language].list.homework),
    ...homework.flatMap(({ title, text, commands }, index) => [
      '',
      ...wrapHanging(`${index + 1}) ${toOneLine(title[language])}`, 2, columns).map(heading),
      ...wrapParagraph(toOneLine(text[language]), 5, columns),
      // A wrapped command could not be copied.
      ...commands.map((command) =>
        code(`       ${adaptExample(escapeControlChars(command)).replace(/^inbox-sim(?= )/, () => launcher)}`),
      ),
    ]),
  ]);
}

/**
 * Renders the course in at most `rows` lines, if possible. Lists all lessons if there is room, or else only those in
 * the next lesson's chapter. An unfinished learning path is shown instead of the chapters.
 */
export function renderOverview(course: Course, options: ListOptions, rows: number): string {
  const pathLayouts = pathOverviews(course, options);
  if (pathLayouts) return firstThatFits(pathLayouts, rows);
  const nextLesson = courseLessons(course).find(({ id }) => !options.done.includes(id));
  const currentChapter = course.chapters.filter(({ lessons }) => lessons.some((lesson) => lesson === nextLesson));
  const layouts = [course.chapters, currentChapter, []].map((expandedChapters) =>
    overviewLines(course, expandedChapters, nextLesson, options),
  );
  return firstThatFits(layouts, rows);
}

function overviewLines(
  course: Course,
  expandedChapters: readonly Chapter[],
  nextLesson: CatalogEntry | undefined,
  options: ListOptions,
): string[] {
  const { language, columns, color, done } = options;
  const paint = createPalette(color);
  const texts = courseWordings[language].list;
  const countDone = (lessons: readonly CatalogEntry[]) => lessons.filter(({ id }) => done.includes(id)).length;
  const withNote = (text: string, note: string, paintText = (line: string) => line) =>
    `${paintText(shorten(text, columns - ` · ${note}`.length))}${paint.quiet(` · ${note}`)}`;
  const allLessons = courseLessons(course);
  const chapters = course.chapters.flatMap((chapter, index) => {
    const { title, lessons, challenges = [] } = chapter;
    const heading = `${String(index + 1).padStart(2)}. ${toOneLine(title[language])}`;
    if (!expandedChapters.includes(chapter)) return [withNote(heading, `${countDone(lessons)}/${lessons.length}`)];
    return [
      withNote(heading, `${countDone(lessons)}/${lessons.length}`, paint.heading),
      ...lessons.map((lesson) => {
        const sign = lessonSign(lesson, nextLesson, done);
        return shorten(`    ${sign} ${lesson.id} · ${toOneLine(lesson.title[language])}`, columns);
      }),
      ...challenges.map((challenge) => shorten(`    ${formatChallenge(challenge, options)}`, columns)),
    ];
  });
  const firstCollapsedIndex = course.chapters.findIndex((chapter) => !expandedChapters.includes(chapter));
  const tasks = course.homework.map(({ title }) => toOneLine(title[language])).join('; ');
  const hints: Hint[] = [];
  if (nextLesson) hints.push({ label: texts.next, args: runArguments(nextLesson) });
  hints.push(...recapHints(course, options));
  if (firstCollapsedIndex >= 0) {
    hints.push(
      { label: texts.chapter, args: `list ${firstCollapsedIndex + 1}` },
      { label: texts.all, args: 'list --all' },
    );
  }
  if (tasks !== '') hints.push({ label: texts.tasks, args: 'list homework' });
  return [
    withNote(toOneLine(course.title[language]), texts.done(countDone(allLessons), allLessons.length), paint.heading),
    ...(course.path ? [paint.good(shorten(`✓ ${pathWordings[language].finished}`, columns))] : []),
    '',
    ...chapters,
    '',
    ...hintLines(hints, options),
  ];
}
