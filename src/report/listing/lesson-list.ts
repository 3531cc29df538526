// The output of `list`. Only `isLong` shows what a lesson teaches, because that answers its questions.

import { type CatalogueEntry, type Chapter, type Course, lessonsOf } from '../../course/course.js';
import { type Language, toOneLine } from '../../model/text.js';
import { graphemesOf, hanging, padEnd, paragraph, widthOf } from '../../text/layout.js';
import { type ColourLevel, paintFor } from '../../text/paint.js';
import { visible } from '../../text/visible.js';
import { courseWordings } from '../../wording/course-wordings.js';

export interface ListOptions {
  readonly language: Language;
  readonly columns: number;
  readonly color: ColourLevel;
  /** The ids of the lessons to mark as read. */
  readonly done: readonly string[];
  readonly isLong?: boolean | undefined;
  /** Turns arguments into a command for this course. */
  toCommand(args: string): string;
  /** Starts a command of the homework as the user starts inbox-sim. */
  readonly launcher: string;
}

/** The lessons in course order, as JSON. */
export function renderCatalogueJson(chapters: readonly Chapter[], language: Language): string {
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

/** Every lesson, and then the homework. */
export function renderCatalogue(course: Course, options: ListOptions): string {
  const parts = course.chapters.map((chapter) => renderChapter(course, chapter, options));
  return [...parts, ...(course.homework.length > 0 ? [renderHomework(course, options)] : [])].join('\n');
}

export function renderChapter(course: Course, chapter: Chapter, options: ListOptions): string {
  const { language, columns, color, done, isLong } = options;
  const heading = `${course.chapters.indexOf(chapter) + 1}. ${toOneLine(chapter.title[language])}`;
  return toText([
    ...paragraph(heading, 0, columns).map(paintFor(color).heading),
    ...chapter.lessons.flatMap(({ id, title, teaches }) => {
      const [first = '', ...rest] = hanging(`${id} · ${toOneLine(title[language])}`, 3, columns);
      const lines = [done.includes(id) ? ` ✓${first.slice(2)}` : first, ...rest];
      return isLong ? ['', ...lines, ...paragraph(toOneLine(teaches[language]), 5, columns)] : lines;
    }),
  ]);
}

export function renderHomework({ homework }: Course, { language, columns, color, launcher }: ListOptions): string {
  const { heading, code } = paintFor(color);
  return toText([
    heading(courseWordings[language].list.homework),
    ...homework.flatMap(({ title, text, commands }, index) => [
      '',
      ...hanging(`${index + 1}) ${toOneLine(title[language])}`, 2, columns).map(heading),
      ...paragraph(toOneLine(text[language]), 5, columns),
      // A wrapped command could not be copied.
      ...commands.map((each) => code(`       ${visible(each).replace(/^inbox-sim(?= )/, () => launcher)}`)),
    ]),
  ]);
}

/**
 * The course in at most `rows` lines, if its chapters fit at all. Lists the lessons of all chapters if there is room,
 * or else those of the chapter with the next lesson.
 */
export function renderOverview(course: Course, options: ListOptions, rows: number): string {
  const next = lessonsOf(course).find(({ id }) => !options.done.includes(id));
  const current = course.chapters.filter(({ lessons }) => lessons.some((lesson) => lesson === next));
  const layouts = [course.chapters, current, []].map((open) => overviewLines(course, open, next, options));
  const tight = layouts.map((lines) => lines.filter((line) => line !== ''));
  const all = layouts.flatMap((lines, index) => [lines, tight[index] ?? lines]);
  return toText(all.find((lines) => lines.length <= rows) ?? all.at(-1) ?? []);
}

function overviewLines(
  course: Course,
  open: readonly Chapter[],
  next: CatalogueEntry | undefined,
  { language, columns, color, done, toCommand }: ListOptions,
): string[] {
  const [paint, texts] = [paintFor(color), courseWordings[language].list];
  const countDone = (lessons: readonly CatalogueEntry[]) => lessons.filter(({ id }) => done.includes(id)).length;
  const withNote = (text: string, note: string, colour = (line: string) => line) =>
    `${colour(shorten(text, columns - note.length - 3))}${paint.quiet(` · ${note}`)}`;
  const all = lessonsOf(course);
  const chapters = course.chapters.flatMap((chapter, index) => {
    const { title, lessons } = chapter;
    const heading = `${String(index + 1).padStart(2)}. ${toOneLine(title[language])}`;
    if (!open.includes(chapter)) return [withNote(heading, `${countDone(lessons)}/${lessons.length}`)];
    return [
      withNote(heading, `${countDone(lessons)}/${lessons.length}`, paint.heading),
      ...lessons.map((lesson) => {
        const sign = done.includes(lesson.id) ? '✓' : lesson === next ? '▶' : ' ';
        return shorten(`    ${sign} ${lesson.id} · ${toOneLine(lesson.title[language])}`, columns);
      }),
    ];
  });
  const closed = course.chapters.findIndex((chapter) => !open.includes(chapter));
  const tasks = course.homework.map(({ title }) => toOneLine(title[language])).join('; ');
  const hints: (readonly [string, string])[] = [
    ...(next ? [[texts.next, `run ${next.id}`] as const] : []),
    ...(closed < 0 ? [] : [[texts.chapter, `list ${closed + 1}`] as const, [texts.all, 'list --all'] as const]),
    ...(tasks === '' ? [] : [[texts.tasks, 'list homework'] as const]),
  ];
  const width = Math.max(0, ...hints.map(([label]) => label.length));
  return [
    withNote(toOneLine(course.title[language]), texts.done(countDone(all), all.length), paint.heading),
    '',
    ...chapters,
    '',
    ...hints.map(([label, args]) => `${padEnd(label, width)} ${paint.code(toCommand(args))}`),
  ];
}

function shorten(text: string, columns: number): string {
  const whole = visible(text);
  if (widthOf(whole) <= columns) return whole;
  let start = '';
  for (const grapheme of graphemesOf(whole)) {
    if (widthOf(start + grapheme) >= columns) break;
    start += grapheme;
  }
  return `${start.trimEnd()}…`;
}

function toText(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
