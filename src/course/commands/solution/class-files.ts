import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isFolder } from '../../../cli/files/file-names.ts';
import { expandWildcards } from '../../../cli/files/wildcards.ts';
import { isYaml } from '../../../cli/files/yaml-name.ts';
import { cliMessages } from '../../../cli/messages/cli-messages.ts';
import { UsageError } from '../../../common/model/errors.ts';
import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { listSubmittedFiles } from '../submitted-files.ts';

export interface ClassFiles {
  readonly solutions: readonly string[];
  /** The files in a folder that are not YAML. One of them may be a student's misnamed solution. */
  readonly skipped: readonly string[];
}

/** Whether the `--solution` value is a folder or a pattern. An existing file is never a pattern. */
export function isFolderOrPattern(path: string): boolean {
  if (existsSync(path)) return isFolder(path);
  if (hasWildcard(path)) return true;
  const [firstMatch] = expandWildcards(path);
  return firstMatch !== path;
}

/**
 * Expands folders and patterns, without duplicates and without the `excluded` files. A missing file stays in the list,
 * so that it gets its own result.
 * @throws UsageError if a pattern has no matches, or if there is nothing to grade.
 */
export function findClassFiles(paths: readonly string[], excluded: readonly string[], lang: Language): ClassFiles {
  const seen = new Set(excluded.map(canonicalPath));
  const solutions: string[] = [];
  const skipped: string[] = [];
  for (const path of paths.flatMap(expandPattern)) {
    const isFolderPath = isFolder(path);
    for (const file of isFolderPath ? listSubmittedFiles([path]) : [path]) {
      if (seen.has(canonicalPath(file))) continue;
      seen.add(canonicalPath(file));
      if (isFolderPath && !isYaml(file)) skipped.push(file);
      else solutions.push(file);
    }
  }
  if (solutions.length === 0)
    throw new UsageError(solutionMessages.noSolutions(escapeControlChars(paths.join(', ')))[lang]);
  return { solutions, skipped };
}

function expandPattern(path: string): string[] {
  const matches = expandWildcards(path);
  if (matches[0] === path && hasWildcard(path) && !existsSync(path))
    throw new UsageError(cliMessages().nothingMatches(escapeControlChars(path)));
  return matches;
}

function hasWildcard(path: string): boolean {
  return /[*?]/.test(path);
}

/** Resolves links in the folders only: a student whose file links to another one still gets a result. */
function canonicalPath(path: string): string {
  const folder = dirname(path);
  return existsSync(folder) ? join(realpathSync.native(folder), basename(path)) : path;
}
