// Renders the learning path for `list`.

import { toOneLine } from '../../common/model/text.ts';
import { padEnd, widthOf, wrapHanging, wrapParagraph } from '../../common/text/layout.ts';
import { createPalette } from '../../common/text/paint.ts';
import { shorten } from '../../common/text/shorten.ts';
import {
  type CatalogEntry,
  type Course,
  courseLessons,
  type FinalStop,
  type PathStop,
  pathStops,
  stopEntries,
} from '../../simulator/catalog/course.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import { findPathPosition, totalMinutes } from '../path.ts';
import { wrapRecap } from '../recap.ts';
import {
  firstThatFits,
  type Hint,
  hintLines,
  type ListOptions,
  lessonLines,
  runArguments,
  toText,
} from './list-layout.ts';

/** Caps the width to keep lesson durations close to their titles. */
const maxOverviewWidth = 100;

/** Renders every lesson and challenge on the learning path, with its id. */
export function renderPath(course: Course, options: ListOptions): string {
  const { language, columns, color } = options;
  const paint = createPalette(color);
  const texts = pathWordings[language];
  const stops = pathStops(course).flatMap((stop) => [
    ...(stop.lesson
      ? lessonLines(stop.lesson, options, ` · ${texts.minutes(stop.minutes)}`)
      : wrapHanging(`${texts.final} · ${texts.minutes(stop.minutes)}`, 3, columns)),
    ...stop.challenges.flatMap((challenge) => wrapHanging(formatChallenge(challenge, options), 5, columns)),
    ...tasksAt(course, stop, options).flatMap((task) => wrapHanging(task, 5, columns).map(paint.quiet)),
  ]);
  return toText([
    ...wrapParagraph(formatHeading(course, options), 0, columns).map(paint.heading),
    ...stops,
    ...hintLines(recapHints(course, options), options).map((line) => `   ${line}`),
    ...wrapParagraph(texts.end, 0, columns).map(paint.good),
  ]);
}

export function formatChallenge({ id, title }: CatalogEntry, { language, wins = [] }: ListOptions): string {
  return `${wins.includes(id) ? '★' : '☆'} ${id} · ${toOneLine(title[language])}`;
}

/** Renders the recap, without its blank lines if it would not fit in `rows` lines otherwise. */
export function renderRecap({ recap = [], chapters }: Course, options: ListOptions, rows: number): string {
  const { language, columns, color } = options;
  const texts = pathWordings[language];
  const exampleLesson = recap.find(({ lesson }) => lesson)?.lesson;
  const hints: Hint[] = [];
  if (exampleLesson) hints.push({ label: texts.recap.rerun, args: `run ${exampleLesson}` });
  if (chapters.length > 0) hints.push({ label: `${texts.deeper}:`, args: 'list deeper' });
  const lines = [
    ...wrapParagraph(texts.recap.title, 0, columns).map(createPalette(color).heading),
    '',
    ...wrapRecap(recap, language, Math.min(columns, maxOverviewWidth)),
    ...(hints.length > 0 ? ['', ...hintLines(hints, options)] : []),
  ];
  return firstThatFits([lines], rows);
}

export function recapHints({ recap }: Course, { language }: ListOptions): Hint[] {
  return recap ? [{ label: `${pathWordings[language].recap.name}:`, args: 'list recap' }] : [];
}

export function furtherReadingLines({ chapters }: Course, { language, columns, color }: ListOptions): string[] {
  const { deeper, advancedSize } = pathWordings[language];
  const text = `${deeper}: ${advancedSize(chapters.length, courseLessons({ chapters }).length)}`;
  return wrapParagraph(text, 0, columns).map(createPalette(color).heading);
}

/**
 * Returns the overview layouts from longest to shortest, or null if the chapters should be shown instead of the path.
 */
export function pathOverviews(course: Course, options: ListOptions): string[][] | null {
  const { chapters, homework } = course;
  const path = pathStops(course);
  if (path.length === 0) return null;
  const { next } = findPathPosition(path, { done: options.done, wins: options.wins ?? [] });
  if (!next && chapters.length > 0) return null;
  const { language, columns, color } = options;
  const paint = createPalette(color);
  const texts = pathWordings[language];
  const { list } = courseWordings[language];
  const hints: Hint[] = next ? [{ label: list.next, args: runArguments(next) }] : recapHints(course, options);
  if (chapters.length > 0) hints.push({ label: `${texts.deeper}:`, args: 'list deeper' });
  hints.push({ label: list.all, args: 'list --all' });
  if (homework.length > 0) hints.push({ label: list.tasks, args: 'list homework' });
  const stops = path.map((stop) => [
    stopLine(path, stop, next, options),
    ...tasksAt(course, stop, options).map((task) => paint.quiet(shorten(`       ${task}`, columns))),
  ]);
  const layout = (stopLines: readonly string[], chapterTitles: readonly string[] = []) => [
    paint.heading(shorten(toOneLine(course.title[language]), columns)),
    paint.heading(shorten(formatHeading(course, options), columns)),
    ...stopLines,
    paint.good(shorten(next ? texts.end : texts.finished, columns)),
    ...(chapters.length > 0 ? ['', ...furtherReadingLines(course, options), ...chapterTitles] : []),
    '',
    ...hintLines(hints, options),
  ];
  const titles = chapters.map(({ title }, index) =>
    shorten(`${String(index + 1).padStart(5)}. ${toOneLine(title[language])}`, columns),
  );
  const nextStopIndex = path.findIndex((stop) => stopEntries(stop).some((entry) => entry === next));
  const windows = path.map((_, hiddenCount) => sliceAround(stops, nextStopIndex, path.length - hiddenCount));
  return [layout(stops.flat(), titles), ...windows.map((stopLines) => layout(stopLines))];
}

/** Returns the lines of `count` path entries around `centerIndex`, with an ellipsis for omitted entries. */
function sliceAround(stops: readonly (readonly string[])[], centerIndex: number, count: number): string[] {
  const centeredStart = centerIndex - Math.floor((count - 1) / 2);
  const start = Math.max(0, Math.min(centeredStart, stops.length - count));
  const ellipsisLine = (hasOmitted: boolean) => (hasOmitted ? ['    …'] : []);
  return [
    ...ellipsisLine(start > 0),
    ...stops.slice(start, start + count).flat(),
    ...ellipsisLine(start + count < stops.length),
  ];
}

function formatHeading(course: Course, { language, done, wins = [] }: ListOptions): string {
  const texts = pathWordings[language];
  const stops = pathStops(course);
  const { hasBegun, minutesLeft } = findPathPosition(stops, { done, wins });
  const timeLeftNote = hasBegun && minutesLeft > 0 ? ` · ${texts.remainingTime(minutesLeft)}` : '';
  return `${texts.title}: ${texts.size(course.path?.length ?? 0, totalMinutes(stops))}${timeLeftNote}`;
}

function tasksAt({ homework }: Course, stop: PathStop | FinalStop, { language }: ListOptions): string[] {
  return (stop.lesson ? stop.homework : [])
    .flatMap((index) => homework[index] ?? [])
    .map(({ title }) => pathWordings[language].homework(toOneLine(title[language])));
}

function stopLine(
  path: readonly (PathStop | FinalStop)[],
  stop: PathStop | FinalStop,
  next: CatalogEntry | undefined,
  options: ListOptions,
): string {
  const { lesson, challenges } = stop;
  const { language, columns, color, done, wins = [] } = options;
  const paint = createPalette(color);
  const texts = pathWordings[language];
  const stars = challenges
    .map((entry) => {
      if (wins.includes(entry.id)) return '★';
      return entry === next ? '▶' : '☆';
    })
    .join('');
  const areAllSolved = /^★+$/.test(stars);
  const starsLabel = areAllSolved ? texts.won : texts.challenge;
  const challengeStatus = stars === '' ? '' : `${stars} ${starsLabel}`;
  const mostStars = Math.max(...path.map((other) => other.challenges.length));
  const finalTitles = challenges.map(({ title }) => toOneLine(title[language])).join();
  const name = lesson
    ? `${lessonSign(lesson, next, done)} ${String(path.indexOf(stop) + 1).padStart(2)}. ${toOneLine(lesson.title[language])}`
    : `      ${texts.final}: ${finalTitles}`;
  const note = `${texts.minutes(stop.minutes).padStart(7)}  ${padEnd(challengeStatus, mostStars + 1 + texts.challenge.length)}`;
  const titleWidth = Math.max(12, Math.min(columns, maxOverviewWidth) - widthOf(note) - 1);
  const title = shorten(` ${name}`, titleWidth);
  return `${padEnd(title, titleWidth)} ${paint.quiet(note.trimEnd())}`;
}

export function lessonSign(lesson: CatalogEntry, next: CatalogEntry | undefined, done: readonly string[]): string {
  if (done.includes(lesson.id)) return '✓';
  return lesson === next ? '▶' : ' ';
}
