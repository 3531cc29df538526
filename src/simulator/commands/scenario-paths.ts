import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { expandWindowsWildcards } from '../../terminal/files/wildcards.ts';
import { isYaml } from '../../terminal/files/yaml-name.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { catalog } from '../catalog/catalog.ts';
import { testCases } from '../catalog/check-lessons.ts';
import { courseEntries } from '../catalog/course.ts';
import { customCourse, resolveLesson } from '../catalog/current-course.ts';
import { readScenario, type ScenarioFile } from '../load/scenario-files.ts';
import { simulatorMessages } from '../messages/simulator-messages.ts';
import { detectFileKind } from '../scenario/expand/definitions.ts';
import { isFolder, listRecursively } from './folder-search.ts';

const globOptions = { ignore: '**/node_modules/**', expandDirectories: false };

/**
 * Expands folders and glob patterns into files, without duplicates. Any other target, such as a lesson id or a missing
 * file, passes through for `readTarget` to handle. With no targets, returns the lessons and challenges of `--course`,
 * or else the user's files in the current folder.
 * @throws UsageError if a folder or a pattern has no scenarios, or if only service and course files are left and skipped.
 */
export function expandTargets(targets: readonly string[], nonScenarios: 'skip' | 'keep' = 'skip'): string[] {
  const ownCourse = customCourse();
  if (targets.length === 0)
    return ownCourse ? courseEntries(ownCourse.course).map(({ id }) => resolveLesson(id)) : findOwnFiles(nonScenarios);
  const allFiles = classifyFiles(targets.map(resolveLesson).flatMap(expandWindowsWildcards).flatMap(expandTarget));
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

/** Nobody has named these files, so YAML of any other kind, such as a lock file, is no error. */
function findOwnFiles(nonScenarios: 'skip' | 'keep'): string[] {
  const kinds = nonScenarios === 'keep' ? ['scenario', 'service', 'course'] : ['scenario'];
  const files = classifyFiles(findYamlFiles('.')).filter(({ kind }) => kinds.includes(kind));
  if (files.length === 0) throw new UsageError(simulatorMessages().noScenarioHere);
  return files.map(({ path }) => path);
}

/** A file that several paths lead to is listed once. */
function classifyFiles(paths: readonly string[]) {
  const files = new Map<string, string>();
  for (const path of paths) {
    const realPath = existsSync(path) ? realpathSync(path) : path;
    if (!files.has(realPath)) files.set(realPath, path);
  }
  return [...files.values()].map((path) => ({ path, kind: readFileKind(path) }));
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
  if (existsSync(path)) return isFolder(path) ? expandFolder(path) : [path];
  const pattern = toPattern(path);
  if (pattern === null) return [path];
  const matches = globSync(pattern, globOptions);
  if (matches.length === 0) throw new UsageError(cliMessages().nothingMatches(escapeControlChars(path)));
  return matches.sort();
}

/** Returns null if the path has no wildcard. */
function toPattern(path: string): string | null {
  // A backslash would escape the next character of the pattern.
  const pattern = process.platform === 'win32' ? path.replaceAll('\\', '/') : path;
  return isDynamicPattern(pattern) ? pattern : null;
}

/** The folders in which `expandTargets` looks for scenarios, or in which a course keeps them. A single file has none. */
export function listSearchedFolders(targets: readonly string[]): string[] {
  const ownCourse = customCourse();
  const defaultFolder = ownCourse ? dirname(ownCourse.path) : '.';
  return (targets.length > 0 ? targets : [defaultFolder]).flatMap((target) => {
    if (isFolder(target))
      return [target, ...listRecursively(target).flatMap((entry) => (entry.isFolder ? entry.path : []))];
    const pattern = existsSync(target) ? null : toPattern(target);
    if (pattern === null) return [];
    const folders = basename(pattern) === '**' ? pattern : dirname(pattern);
    if (!isDynamicPattern(folders)) return [folders];
    const matches = globSync(folders, { ...globOptions, onlyDirectories: true }).sort();
    // `**` also stands for no folder at all.
    return basename(folders) === '**' ? [...listSearchedFolders([`${dirname(folders)}/*`]), ...matches] : matches;
  });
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
  const matches = findYamlFiles(folder);
  if (matches.length === 0) throw new UsageError(simulatorMessages().noScenarioIn(escapeControlChars(folder)));
  return matches;
}

function findYamlFiles(folder: string): string[] {
  return listRecursively(folder).flatMap((entry) => (!entry.isFolder && isYaml(entry.name) ? entry.path : []));
}
