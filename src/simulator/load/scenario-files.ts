import { platform } from '#platform';
import { decodeText, detectEncoding } from '../../common/base/encoding.ts';
import { limits } from '../../common/base/limits.ts';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { normalizeLineEnds } from '../../servers/postgres/sql/line-ends.ts';
import { bundledPath, catalog } from '../catalog/catalog.ts';
import { testCases } from '../catalog/check-lessons.ts';
import { customCourse } from '../catalog/current-course.ts';
import { simulatorMessages } from '../messages/simulator-messages.ts';
import type { ReadFile } from '../scenario/link/databases.ts';

const { files } = platform;

export interface ScenarioFile {
  /** What the user typed: an id or a path. */
  readonly target: string;
  readonly path: string;
  /** The path that messages show. A lesson's path is relative to the package, and a test case's to its `dist`. */
  readonly name: string;
  readonly text: string;
  /** If present, the scenario reads these texts, by their relative paths, instead of the disk. */
  readonly attached?: Readonly<Record<string, string>>;
}

/** A target with a slash or a YAML extension is a path. Any other is an id. */
export function looksLikePath(target: string): boolean {
  return /[/\\]|\.ya?ml$/i.test(target);
}

/** Reads a lesson or a challenge by its id, or any scenario by its path. @throws UsageError */
export function readScenario(target: string): ScenarioFile {
  if (looksLikePath(target))
    return { target, path: target, name: escapeControlChars(target), text: readText(target, target) };
  const customPaths = customCourse()?.lessonPaths;
  const customPath = customPaths?.get(target);
  if (customPath !== undefined) return { ...readScenario(customPath), target };
  const entry = catalog().find(({ id }) => id === target);
  if (entry || testCases.includes(target)) {
    const name = entry ? bundledPath(entry) : `trials/${target}.yaml`;
    const path = files.packagePath(entry ? name : `dist/${name}`);
    return { target, path, name, text: readText(path, name) };
  }
  const bundledIds = catalog().map(({ id }) => id);
  const similarNames = findSimilarNames(target, [...new Set([...(customPaths?.keys() ?? []), ...bundledIds])]);
  const path = files.exists(target) ? `./${escapeControlChars(target)}` : null;
  const hint = hasUnusedLocalCourse() ? `\n${simulatorMessages().localCourseHint}` : '';
  throw new UsageError(
    simulatorMessages().noScenario(escapeControlChars(target), similarNames.join(', '), path) + hint,
  );
}

/** Whether the working directory contains a course, although the command is using the bundled one. */
export function hasUnusedLocalCourse(): boolean {
  const name = 'course.yaml';
  return (
    !customCourse() && files.exists(name) && files.resolve('.', name) !== files.resolve(files.packagePath('.'), name)
  );
}

/** @throws UsageError */
export function readText(path: string, name: string): string {
  const shownName = escapeControlChars(name);
  let bytes: Uint8Array;
  try {
    const stats = files.stat(path);
    if (stats.kind === 'folder') throw new UsageError(simulatorMessages().scenarioIsFolder(shownName));
    // Reading a pipe or a device might never end.
    if (stats.kind !== 'file') throw new UsageError(simulatorMessages().notRegularFile(shownName));
    if (stats.bytes > limits.scenarioBytes) {
      const size = (stats.bytes / 1024 / 1024).toFixed(1);
      throw new UsageError(simulatorMessages().tooLarge(shownName, size, limits.scenarioBytes / 1024 / 1024));
    }
    bytes = files.read(path);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(commonMessages().cannotRead(shownName, fileErrorText(error)));
  }
  const text = decodeText(bytes);
  if (text === null) throw new UsageError(simulatorMessages().notUtf8(shownName));
  return text;
}

/**
 * Returns a reader for the files that a scenario references. It rejects paths and symlinks that leave the project.
 * `onPath` is called with the real path of each requested file or folder, even a missing one.
 */
export function relativeFileReader(scenarioPath: string, onPath?: (path: string) => void): ReadFile {
  return createFileReader((name) => {
    const path = files.resolveBeside(scenarioPath, name);
    if (path !== null) onPath?.(path);
    return path;
  });
}

/** Returns a reader for the paths that `resolve` returns. A name is rejected if it resolves to null. */
export function createFileReader(resolve: (name: string) => string | null): ReadFile {
  const read: ReadFile = (name) => {
    try {
      const path = resolve(name);
      if (path === null) return { problem: 'outside' };
      if (!files.exists(path)) return { problem: 'missing' };
      const stats = files.stat(path);
      if (stats.kind !== 'file') return { problem: 'unreadable' };
      // The same text takes twice the bytes in UTF-16.
      return stats.bytes > 2 * limits.scenarioBytes ? { problem: 'too-large' } : decodeFile(files.read(path), name);
    } catch {
      return { problem: 'unreadable' };
    }
  };
  const list: ReadFile['list'] = (name) => {
    try {
      const path = resolve(name);
      if (path === null) return { problem: 'outside' };
      return files.exists(path) && files.stat(path).kind === 'folder'
        ? { names: files.list(path), realPath: path }
        : null;
    } catch {
      return { problem: 'unreadable' };
    }
  };
  return Object.assign(read, { list });
}

function decodeFile(bytes: Uint8Array, name: string): ReturnType<ReadFile> {
  // Strip zero bytes and the BOM, to also detect an archive that PowerShell re-encoded.
  const start = String.fromCharCode(...bytes.subarray(0, 20).filter((byte) => byte > 0 && byte < 0x80));
  const isPgDumpArchive = /^(PGDMP|toc\.dat)/.test(start);
  if (isPgDumpArchive) return { problem: 'dump-archive' };
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  if (isGzip) return { problem: 'compressed' };
  const text = decodeText(bytes);
  const isUtf16 = detectEncoding(bytes) !== 'utf-8' && text !== null;
  if (bytes.length > limits.scenarioBytes && !isUtf16) return { problem: 'too-large' };
  if (text === null) return { problem: 'not-text' };
  return { text: /\.sql$/i.test(name) ? normalizeLineEnds(text.replace(/^\ufeff/, '')) : normalizeSource(text) };
}
