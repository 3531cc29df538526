import { catalog } from '../app/catalog.js';
import { cliMessages } from '../app/cli-messages.js';
import { UsageError } from '../app/errors.js';
import { loadCourseOrFail } from '../app/load-course.js';
import { readText } from '../app/scenario-files.js';
import { quoteArgument } from '../common/text/shell.js';
import { escapeControlChars } from '../common/text/visible.js';
import { findSimilarNames } from '../common/yaml/nearest.js';
import { launchCommand } from '../library/launcher.js';
import { detectFileKind } from '../simulator/scenario/expand/definitions.js';
import { isYaml } from './scenario-paths.js';
import { detectDiagnosticLayout } from './terminal/terminal.js';

/** Suggests the full command if the first argument is a lesson id or a file. Returns null otherwise. */
export function suggestMissingCommand([target = '', ...rest]: readonly string[]): string | null {
  const commandWords = isYaml(target) ? commandForFile(target) : commandForLesson(target, rest);
  if (commandWords === null) return null;
  // A server's URL may contain a password.
  const options = rest.some((arg) => arg.includes('://')) ? [] : rest;
  const command = [launchCommand(), ...[...commandWords, ...options].map(quoteArgument)].join(' ');
  return `${cliMessages().missingCommand}\n  ${escapeControlChars(command)}\n`;
}

function commandForFile(path: string): string[] {
  const kind = unlessUsageError(() => detectFileKind(readText(path, path)));
  if (kind === 'course') return ['list', '--course', path];
  if (kind === 'compose') return ['new', '--template', 'service', '--from', path];
  return [kind === 'service' ? 'verify' : 'run', path];
}

function commandForLesson(target: string, options: readonly string[]): string[] | null {
  const ids = [...customLessonIds(options), ...catalog().map(({ id }) => id)];
  // A single word is more likely a mistyped command than a mistyped id.
  const candidates = target.includes('-') ? ids : [];
  const [id] = ids.includes(target) ? [target] : findSimilarNames(target, candidates);
  return id === undefined ? null : ['run', id];
}

function customLessonIds(options: readonly string[]): string[] {
  const equalsAfterCourseFlag = /(?<=^--course)=/;
  const args = options.flatMap((arg) => arg.split(equalsAfterCourseFlag));
  const path = args.find((_, index) => args[index - 1] === '--course');
  if (path === undefined) return [];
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
