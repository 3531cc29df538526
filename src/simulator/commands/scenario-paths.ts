import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { expandWindowsWildcards } from '../../cli/files/wildcards.js';
import { isYaml } from '../../cli/files/yaml-name.js';
import { cliMessages } from '../../cli/messages/cli-messages.js';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.js';
import { UsageError } from '../../common/model/errors.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { findSimilarNames } from '../../common/yaml/nearest.js';
import { catalog } from '../catalog/catalog.js';
import { testCases } from '../catalog/check-lessons.js';
import { courseEntries } from '../catalog/course.js';
import { customCourse, resolveLesson } from '../catalog/current-course.js';
import { readScenario, type ScenarioFile } from '../load/scenario-files.js';
import { simulatorMessages } from '../messages/simulator-messages.js';
import { detectFileKind } from '../scenario/expand/definitions.js';

/**
 * Expands folders and glob patterns into files, without duplicates. Any other target, such as a lesson id or a missing
 * file, passes through for `readTarget` to handle. With no targets, returns all lessons and challenges.
 * @throws UsageError if a folder or a pattern has no scenarios, or if only service and course files are left and skipped.
 */
export function expandTargets(targets: readonly string[], nonScenarios: 'skip' | 'keep' = 'skip'): string[] {
  const ownCourse = customCourse();
  if (targets.length === 0)
    return (ownCourse ? courseEntries(ownCourse.course) : catalog()).map(({ id }) => resolveLesson(id));
  const files = new Map<string, string>();
  for (const path of targets.map(resolveLesson).flatMap(expandWindowsWildcards).flatMap(expandTarget)) {
    const realPath = existsSync(path) ? realpathSync(path) : path;
    if (!files.has(realPath)) files.set(realPath, path);
  }
  const allFiles = [...files.values()].map((path) => ({ path, kind: readFileKind(path) }));
  const selectedFiles = allFiles.filter(({ kind }) => {
    if (kind === 'service' || kind === 'course') return nonScenarios === 'keep';
    return kind !== 'definitions';
  });
  if (selectedFiles.length > 0) return selectedFiles.map(({ path }) => path);
  const course = allFiles.find(({ kind }) => kind === 'course');
  if (course) throw new UsageError(simulatorMessages().isCourseFile(escapeControlChars(course.path)));
  const service = allFiles.find(({ kind }) => kind === 'service');
  throw new UsageError(
    service
      ? simulatorMessages().isServiceFile(escapeControlChars(service.path))
      : simulatorMessages().onlyDefinitions(escapeControlChars(targets.join(', '))),
  );
}

function readFileKind(path: string): ReturnType<typeof detectFileKind> {
  try {
    return detectFileKind(readScenario(path).text);
  } catch (error) {
    if (error instanceof UsageError) return 'unknown';
    throw error;
  }
}

function expandTarget(path: string): string[] {
  if (existsSync(path)) return statSync(path).isDirectory() ? expandFolder(path) : [path];
  // A backslash would escape the next character of the pattern.
  const pattern = process.platform === 'win32' ? path.replaceAll('\\', '/') : path;
  if (!isDynamicPattern(pattern)) return [path];
  const matches = globSync(pattern, { ignore: '**/node_modules/**', expandDirectories: false });
  if (matches.length === 0) throw new UsageError(cliMessages().nothingMatches(escapeControlChars(path)));
  return matches.sort();
}

/** Reads a result of {@link expandTargets}. A missing target may be a mistyped folder. @throws UsageError */
export function readTarget(target: string): ScenarioFile {
  const lessons = catalog().map(({ id }) => id);
  if (isYaml(target) || existsSync(target) || [...lessons, ...testCases].includes(target)) return readScenario(target);
  const suggestions = similarPaths(target);
  if (suggestions.length > 0 || /[/\\]/.test(target)) {
    throw new UsageError(
      simulatorMessages().noScenarioFolder(escapeControlChars(target), escapeControlChars(suggestions.join(', '))),
    );
  }
  if (findSimilarNames(target, lessons).length > 0) return readScenario(target);
  throw new UsageError(simulatorMessages().noFolderOrLesson(escapeControlChars(target)));
}

/** Existing folders and scenarios with nearly this path. The typo may be in any part of it. */
function similarPaths(path: string): string[] {
  if (existsSync(path)) return [path];
  if (dirname(path) === path) return [];
  return similarPaths(dirname(path)).flatMap((parent) => {
    try {
      const entries = readdirSync(parent, { withFileTypes: true });
      const names = entries.filter((entry) => !entry.isFile() || isYaml(entry.name)).map(({ name }) => name);
      return findSimilarNames(basename(path), names.sort()).map((name) => join(parent, name));
    } catch {
      return [];
    }
  });
}

/** The part of a glob pattern before its first wildcard segment. For a plain path, the parent folder. */
export function globBase(path: string): string {
  const parts = path.split(/[/\\]/);
  const firstPatternIndex = parts.findIndex((part) => isDynamicPattern(part));
  return parts.slice(0, firstPatternIndex < 0 ? -1 : firstPatternIndex).join('/') || '.';
}

function expandFolder(folder: string): string[] {
  let matches: string[];
  try {
    matches = findYamlFiles(folder);
  } catch (error) {
    throw new UsageError(commonMessages().cannotRead(escapeControlChars(folder), fileErrorText(error)));
  }
  if (matches.length === 0) throw new UsageError(simulatorMessages().noScenarioIn(escapeControlChars(folder)));
  return matches;
}

/** Searches recursively, in path order. */
function findYamlFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .sort((first, second) => (first.name < second.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return findYamlFiles(path);
      return isYaml(entry.name) && (entry.isFile() || entry.isSymbolicLink()) ? [path] : [];
    });
}
