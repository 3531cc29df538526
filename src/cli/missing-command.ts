// Keep the imports of this file light: every mistyped command loads it.

import { launchCommand } from '../common/api/launcher.ts';
import { UsageError } from '../common/model/errors.ts';
import { quoteArgument } from '../common/text/shell.ts';
import { escapeControlChars } from '../common/text/visible.ts';
import { findSimilarNames } from '../common/yaml/nearest.ts';
import { catalog } from '../simulator/catalog/catalog.ts';
import { isYaml } from '../terminal/files/yaml-name.ts';
import { cliMessages } from '../terminal/messages/cli-messages.ts';

/** Suggests the full command if the first argument is a lesson id or a file. Returns null otherwise. */
export async function suggestMissingCommand([target = '', ...rest]: readonly string[]): Promise<string | null> {
  const commandWords = await (isYaml(target) ? commandForFile(target) : commandForLesson(target, rest));
  if (commandWords === null) return null;
  // A server's URL may contain a password.
  const options = rest.some((arg) => arg.includes('://')) ? [] : rest;
  const command = [launchCommand(), ...[...commandWords, ...options].map(quoteArgument)].join(' ');
  return `${cliMessages().missingCommand}\n  ${escapeControlChars(command)}\n`;
}

async function commandForFile(path: string): Promise<string[]> {
  const { readText } = await import('../simulator/load/scenario-files.ts');
  const { detectFileKind } = await import('../simulator/scenario/expand/definitions.ts');
  const kind = unlessUsageError(() => detectFileKind(readText(path, path)));
  if (kind === 'course') return ['list', '--course', path];
  if (kind === 'compose') return ['new', '--template', 'service', '--from', path];
  return [kind === 'service' ? 'verify' : 'run', path];
}

async function commandForLesson(target: string, options: readonly string[]): Promise<string[] | null> {
  const ids = [...(await customLessonIds(options)), ...catalog().map(({ id }) => id)];
  // A single word is more likely a mistyped command than a mistyped id.
  const candidates = target.includes('-') ? ids : [];
  const [id] = ids.includes(target) ? [target] : findSimilarNames(target, candidates);
  return id === undefined ? null : ['run', id];
}

async function customLessonIds(options: readonly string[]): Promise<string[]> {
  const equalsAfterCourseFlag = /(?<=^--course)=/;
  const args = options.flatMap((arg) => arg.split(equalsAfterCourseFlag));
  const path = args.find((_, index) => args[index - 1] === '--course');
  if (path === undefined) return [];
  const { loadCourseOrFail } = await import('../course/course-file/load-course.ts');
  const { detectDiagnosticLayout } = await import('../terminal/terminal.ts');
  const course = unlessUsageError(() => loadCourseOrFail(path, detectDiagnosticLayout(process.stderr, process.env)));
  return [...(course?.lessonPaths.keys() ?? [])];
}

/** The suggested command reports a problem with its file itself. */
function unlessUsageError<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
