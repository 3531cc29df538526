import { launchCommand } from '../../common/api/launcher.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import { type Chapter, type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { standardOutput } from '../../terminal/output.ts';
import { detectDisplay } from '../../terminal/terminal.ts';
import { courseMessages } from '../messages/course-messages.ts';
import type { CourseProgress } from '../progress.ts';
import {
  renderCatalog,
  renderCatalogJson,
  renderChapter,
  renderFurtherReading,
  renderHomework,
  renderOverview,
} from '../report/lesson-list.ts';
import type { ListOptions } from '../report/list-layout.ts';
import { renderPath, renderRecap } from '../report/path-list.ts';
import { reportChangedLessons } from './changed-lessons.ts';
import type { CourseFlags, ListFlags } from './course-flags.ts';
import { openProgressFile, progressIn } from './progress-store.ts';

/** `path` is the learning path, and `deeper` is the further reading: the chapters that follow it. */
type CourseSection = Chapter | 'path' | 'recap' | 'deeper' | 'homework';

export const defaultTerminalRows = 24;

/**
 * Prints the lessons in course order. On a terminal the list is shortened to fit the screen, while a pipe gets all of
 * it.
 */
export async function list(name: string | undefined, flags: ListFlags): Promise<number> {
  const course = currentCourse();
  const section = name === undefined ? null : findSection(course, name);
  const output = standardOutput(process.stdout);
  const chapters = selectChapters(course, section);
  const isJson = flags.format === 'json';
  // Piped output must not depend on the user's progress.
  const progress =
    process.stdout.isTTY && !isJson ? progressIn(openProgressFile(process.env).read(), course.id) : { done: [] };
  output.write(isJson ? renderCatalogJson(chapters, currentLanguage()) : formatList(course, section, progress, flags));
  await output.finish();
  reportChangedLessons(progress, courseLessons(course), flags);
  return exitCodes.success;
}

function formatList(
  course: Course,
  section: CourseSection | null,
  { done, wins }: CourseProgress,
  flags: ListFlags,
): string {
  const { isTTY, rows } = process.stdout;
  const options = { ...listOptions(flags), done, wins, isLong: flags.long };
  // The shell's prompt takes the last row.
  const freeRows = (rows || defaultTerminalRows) - 1;
  if (section === 'recap') return renderRecap(course, options, freeRows);
  if (section === 'homework') return renderHomework(course, options);
  if (section === 'path') return renderPath(course, options);
  if (section === 'deeper') return renderFurtherReading(course, options);
  if (section !== null) return renderChapter(course, section, options);
  return isTTY && !flags.all && !flags.long
    ? renderOverview(course, options, freeRows)
    : renderCatalog(course, options);
}

export function listOptions({ course, lang }: CourseFlags): ListOptions {
  return {
    language: currentLanguage(),
    ...detectDisplay(process.stdout, process.env, false),
    done: [],
    launcher: launchCommand(),
    toCommand: (args) => suggestCommand(args, { course, lang }),
  };
}

function findSection({ path, recap, chapters, homework }: Course, name: string): CourseSection {
  const keywords: Exclude<CourseSection, Chapter>[] = [];
  if (path) keywords.push('path');
  if (recap) keywords.push('recap');
  if (path && chapters.length > 0) keywords.push('deeper');
  if (homework.length > 0) keywords.push('homework');
  const keyword = keywords.find((candidate) => candidate === name);
  if (keyword) return keyword;
  const chapter = chapters.find((_, index) => String(index + 1) === name) ?? chapters.find(({ id }) => id === name);
  if (chapter) return chapter;
  throw new UsageError(courseMessages().list.noChapter(escapeControlChars(name), chapters.length, keywords));
}

/** In JSON, the learning path is listed as a chapter, without its challenges. */
function selectChapters(
  { path = [], chapters }: Course,
  section: CourseSection | null,
): readonly Pick<Chapter, 'id' | 'lessons'>[] {
  const pathChapter = { id: 'path', lessons: path.map(({ lesson }) => lesson) };
  if (section === null) return [pathChapter, ...chapters];
  if (typeof section !== 'string') return [section];
  if (section === 'path') return [pathChapter];
  return section === 'deeper' ? chapters : [];
}
