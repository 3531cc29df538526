import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../../common/model/errors.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { isFolder } from '../../../terminal/files/file-names.ts';
import { expandWildcards } from '../../../terminal/files/wildcards.ts';
import { isYaml } from '../../../terminal/files/yaml-name.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { readClassFile } from '../class-file.ts';
import { listSubmittedFiles } from '../submitted-files.ts';

export interface ClassFiles {
  readonly solutions: readonly string[];
  /** The other files in a folder that may be a student's misnamed solution. */
  readonly skipped: readonly { readonly file: string; readonly reason: string }[];
}

/** Which files in a folder are solutions, and what to say about another. */
interface SolutionFilter {
  readonly accepts: (file: string) => boolean;
  readonly reason: LocalText;
}

const yamlFilter: SolutionFilter = { accepts: isYaml, reason: solutionMessages.notYaml };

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
export function findClassFiles(
  paths: readonly string[],
  excluded: readonly string[],
  lang: Language,
  { accepts, reason }: SolutionFilter = yamlFilter,
): ClassFiles {
  const excludedPaths = new Set(excluded.map(canonicalPath));
  // A link is not a duplicate of its target, because a student could then take the place of someone else's file.
  const seen = new Set<string>();
  const isNew = (file: string) => {
    if (seen.has(resolve(file)) || excludedPaths.has(canonicalPath(file))) return false;
    seen.add(resolve(file));
    return true;
  };
  const solutions: string[] = [];
  const skipped: string[] = [];
  for (const path of paths.flatMap(expandPattern)) {
    if (!isFolder(path)) {
      if (isNew(path)) solutions.push(path);
      continue;
    }
    const files = listSubmittedFiles([path]).files.filter(isNew);
    const { accepted = [], other = [] } = Object.groupBy(files, (file) => (accepts(file) ? 'accepted' : 'other'));
    solutions.push(...accepted);
    skipped.push(...selectSuspects(other, accepted, path));
  }
  if (solutions.length === 0)
    throw new UsageError(solutionMessages.noSolutions(escapeControlChars(paths.join(', ')))[lang]);
  return { solutions, skipped: skipped.map((file) => ({ file, reason: reason[lang] })) };
}

/** A student who has a solution also hands in a results file and source code, which need no warning. */
function selectSuspects(otherFiles: readonly string[], solutions: readonly string[], folder: string): string[] {
  const findSubfolder = (file: string) => relative(folder, file).split(sep)[0];
  const solvedFolders = new Set(solutions.map(findSubfolder));
  const suspects = otherFiles.flatMap((file) => {
    const { kind } = readClassFile(file);
    if (kind === 'results' || kind === 'reports') return [];
    // One warning is enough for a subfolder without a solution.
    if (kind === 'solution') return { file, key: file };
    return solvedFolders.has(findSubfolder(file)) ? [] : { file, key: findSubfolder(file) };
  });
  return [...Map.groupBy(suspects, ({ key }) => key).values()].flatMap(([first]) => first?.file ?? []);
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

/** Resolves links in the folders only: a student whose file links to an excluded one still gets a result. */
function canonicalPath(path: string): string {
  const folder = dirname(path);
  return existsSync(folder) ? join(realpathSync.native(folder), basename(path)) : path;
}
