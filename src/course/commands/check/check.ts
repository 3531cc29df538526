import { existsSync, statSync } from 'node:fs';
import { UsageError } from '../../../common/model/errors.ts';
import { adaptExample, quoteArgument, quoteHandlerCommand } from '../../../common/text/shell.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import { suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { catalog } from '../../../simulator/catalog/catalog.ts';
import { gradedLessons, testCases } from '../../../simulator/catalog/check-lessons.ts';
import { customCourse, resolveLesson } from '../../../simulator/catalog/current-course.ts';
import { expandTargets } from '../../../simulator/commands/scenario-paths.ts';
import { startEngines } from '../../../terminal/engine.ts';
import { expandWindowsWildcards } from '../../../terminal/files/wildcards.ts';
import { isYaml } from '../../../terminal/files/yaml-name.ts';
import { resolveLanguage } from '../../../terminal/terminal.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import type { CheckFlags } from './check-flags.ts';

const bundledIds = [...gradedLessons, ...testCases];

/** Grades the program that `command` starts. Returns the exit code. */
export async function check(command: string, lessonArguments: readonly string[], flags: CheckFlags): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  if (isCommandMissing(command)) throw new UsageError(adaptExample(courseCommandMessages().grade.noCommand));
  const targets = lessonArguments
    .flatMap(expandWindowsWildcards)
    .flatMap((word) => resolveTargets(word, command, lessonArguments, flags));
  const lessons = lessonArguments.length > 0 ? [...new Set(targets)] : await defaultLessons();
  const engines = startEngines(flags, Math.min(flags.workers, lessons.length));
  try {
    const { checkLessons } = await import('./check-lessons.ts');
    return await checkLessons({ command, lessons, isWholeCourse: lessonArguments.length === 0, flags, lang }, engines);
  } finally {
    await Promise.allSettled(engines.map(async (engine) => (await engine).close()));
  }
}

/** Whether the first argument is empty, or names a lesson or a scenario file instead of a command. */
function isCommandMissing(command: string): boolean {
  if (command.trim() === '' || isLesson(command)) return true;
  return isYaml(command) && !/\s/.test(command);
}

async function defaultLessons(): Promise<readonly string[]> {
  const course = customCourse();
  return course ? (await import('./course-lessons.ts')).lessonsToCheck(course) : bundledIds;
}

/** Only the id of a custom course's lesson resolves to something else: its path. */
function isCustomLesson(word: string): boolean {
  return resolveLesson(word) !== word;
}

function isLesson(word: string): boolean {
  return isCustomLesson(word) || testCases.includes(word) || catalog().some(({ id }) => id === word);
}

/** @throws UsageError unless the word names a graded lesson, a test case, scenario files or a folder of them. */
function resolveTargets(
  word: string,
  command: string,
  lessonArguments: readonly string[],
  flags: CheckFlags,
): string[] {
  if (isCustomLesson(word)) return [resolveLesson(word)];
  if (bundledIds.includes(word)) return [word];
  if (isYaml(word) || (existsSync(word) && statSync(word).isDirectory())) return expandTargets([word]);
  const { notGraded, misspelled, unquoted } = courseCommandMessages().grade;
  if (isLesson(word)) throw new UsageError([notGraded(word), ...bundledIds].join('\n  '));
  // A word from an unquoted command, such as `run`, could match part of a test case name, so suggest test cases only
  // for hyphenated words.
  const similarNames = findSimilarNames(word, word.includes('-') ? bundledIds : gradedLessons);
  if (similarNames.length > 0) throw new UsageError(misspelled(escapeControlChars(word), similarNames.join(', ')));
  const commandArguments = lessonArguments.filter((target) => !isLesson(target)).map(quoteArgument);
  const quotedCommand = quoteHandlerCommand([command, ...commandArguments].join(' '));
  const correctedArguments = ['check', quotedCommand, ...lessonArguments.filter(isLesson)].join(' ');
  throw new UsageError(unquoted(escapeControlChars(word), suggestCommand(correctedArguments, flags)));
}
