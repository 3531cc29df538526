// Students' names and grades must not reach a course's repository, which is often public.

import { execFile } from 'node:child_process';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import { quoteArgument } from '../../common/text/shell.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { customCourse } from '../../simulator/catalog/current-course.ts';
import { courseMessages } from '../messages/course-messages.ts';

const timeoutMilliseconds = 5000;
const maxOutputBytes = 64 * 1024 * 1024;

/**
 * Warns about those of `paths` that have files which Git tracks or would add. It asks only the course's repository,
 * because the settings of one that a student handed in could run a program.
 */
export async function collectGitWarnings(paths: readonly string[]): Promise<string[]> {
  const texts = courseMessages().results;
  const cwd = dirname(resolve(customCourse()?.path ?? 'course.yaml'));
  const root = await runGit(['rev-parse', '--show-cdup'], cwd);
  if (root === null) return [];
  const rootPath = resolve(cwd, root.trim());
  const inRepository = paths.map((path) => relative(rootPath, path)).filter(isInside);
  const files = new Set(inRepository.map((path) => path.split(sep).join('/').normalize('NFC')));
  const courseFolder = relative(rootPath, cwd);
  // One entry for each of the course's own files and folders, as `.gitignore` needs it.
  const entries = [...new Set(inRepository.map((path) => findEntry(path, courseFolder)))];
  if (entries.length === 0) return [];
  const findExposed = async (...flags: string[]) => {
    const output = await runGit(['--literal-pathspecs', 'ls-files', '-z', ...flags, '--', ...entries], rootPath);
    const listed = (output ?? '').normalize('NFC').split('\0');
    // Git lists a nested repository as a folder, and would add its name.
    const exposed = listed.filter((path) => files.has(path) || path.endsWith('/'));
    return [...new Set(exposed.map((path) => findEntry(path.split('/').join(sep), courseFolder)))];
  };
  const [added, tracked] = await Promise.all([findExposed('--others', '--exclude-standard'), findExposed('--cached')]);
  const describe = (exposed: readonly string[]) => exposed.map((path) => relative('.', resolve(rootPath, path)));
  return [
    ...(added.length > 0 ? [texts.gitWouldAdd(describe(added).join(', '))] : []),
    ...(tracked.length > 0 ? [texts.gitTracks(describe(tracked).map(quoteArgument).join(' '))] : []),
  ].map(escapeControlChars);
}

/** Returns the outermost part of the path that is not above the course. */
function findEntry(path: string, courseFolder: string): string {
  const parts = path.split(sep);
  const courseParts = courseFolder.split(sep);
  return parts.slice(0, parts.findIndex((part, depth) => part !== courseParts[depth]) + 1).join(sep);
}

function isInside(relativePath: string): boolean {
  return relativePath !== '' && relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath);
}

/** Returns null without Git, or outside a repository. */
async function runGit(args: readonly string[], cwd: string): Promise<string | null> {
  const options = { cwd, timeout: timeoutMilliseconds, maxBuffer: maxOutputBytes };
  return promisify(execFile)('git', ['-c', 'core.fsmonitor=false', ...args], options).then(
    ({ stdout }) => stdout,
    () => null,
  );
}
