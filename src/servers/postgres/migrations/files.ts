// The one reader of SQL files and migration folders, for scenarios, `serve` and `verify`.

import { limits } from '../../../common/base/limits.ts';
import type { FileProblem } from '../../../common/model/diagnostic.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { ReadFile } from '../../../common/yaml/read-file.ts';
import { splitStatements } from '../sql/split.ts';
import { findDownSections } from './down-sections.ts';
import { readPlainFile } from './plain.ts';
import { detectTool, planFolder, type SkippedFile } from './plan.ts';
import { migrationProblems } from './texts.ts';
import { baseName, type Folder, InvalidMigration, padNumbers, sortBy, type Tool } from './tool.ts';

export interface MigrationProblem {
  /** A path, which may end with a line number. */
  readonly file: string;
  readonly problem: FileProblem | LocalText;
}

export interface Migration {
  readonly name: string;
  /** Whether a known tool runs the file. Otherwise it may be a script for psql. */
  readonly hasTool: boolean;
  /** Converts the file's text to the SQL that runs, with the same line numbers and a COMMIT between transactions. */
  toSql(text: string): string | MigrationProblem;
}

export interface MigrationPlan {
  /** The files that build a new database, in the order in which they run. */
  readonly applied: readonly Migration[];
  /** The skipped files, except those that are clearly not meant to run. */
  readonly skipped: readonly SkippedFile[];
}

const dotSlashSegment = /(?<=^|\/)\.\//g;
/** Does not match the path `/`. */
const trailingSlash = /(?<=.)\/$/;

/** Removes each `./` from the path. */
export function plainPath(path: string): string {
  return path.replace(dotSlashSegment, '');
}

/** A file that the user names always runs. Its own name and text decide its tool. */
export function fileAt(path: string, readFile: ReadFile): Migration {
  const name = baseName(path);
  const prefix = path.slice(0, path.length - name.length);
  const folder = openFolder(prefix, [name], readFile);
  return toMigration({ path: name, tool: detectTool(folder) }, prefix, folder);
}

/** The migrations in the folder `path`, or `path` itself if it is not a folder. */
export function filesAt(path: string, readFile: ReadFile): MigrationPlan | MigrationProblem {
  if (!readFile.list?.(path)) return { applied: [fileAt(path, readFile)], skipped: [] };
  const root = path.replace(trailingSlash, '');
  const paths = listFiles(root, readFile);
  if ('problem' in paths) return paths;
  if (paths.includes('toc.dat')) return { file: path, problem: 'dump-archive' };
  const prefix = `${root}/`;
  const folder = openFolder(prefix, paths, readFile);
  try {
    const { applied, skipped } = planFolder(folder);
    return {
      applied: applied.map((file) => toMigration(file, prefix, folder)),
      skipped: skipped.map((item) => ({ ...item, file: prefix + item.file })),
    };
  } catch (error) {
    return toProblem(error, prefix, '');
  }
}

/** Returns the paths of the files in `root` and its subfolders, relative to it. */
function listFiles(root: string, readFile: ReadFile): string[] | MigrationProblem {
  const relativePaths: string[] = [];
  const queue = [root];
  const visited = new Set<string>();
  for (const entry of queue) {
    const folder = readFile.list?.(entry);
    if (folder && 'problem' in folder) return { file: entry, problem: folder.problem };
    if (folder) {
      const { realPath = entry } = folder;
      const [realRoot = ''] = visited;
      // Skip a symlink to a folder that was already read, or to one that contains the migrations folder.
      const containsRoot = ['/', '\\'].some((separator) => realRoot.startsWith(realPath + separator));
      if (visited.has(realPath) || containsRoot) continue;
      visited.add(realPath);
    }
    if (!folder) relativePaths.push(entry.slice(root.length + 1));
    const names = (folder?.names ?? []).filter((name) => !name.startsWith('.') && name !== 'node_modules');
    if (queue.length + names.length > limits.migrationFolderEntries) return { file: root, problem: 'too-many-files' };
    queue.push(...names.sort().map((name) => `${entry}/${name}`));
  }
  return relativePaths;
}

function openFolder(prefix: string, paths: readonly string[], readFile: ReadFile): Folder {
  const texts = new Map<string, string>();
  return {
    paths: sortBy(paths.toSorted(), padNumbers),
    text(path) {
      if (!texts.has(path)) {
        const file = readFile(prefix + path);
        texts.set(path, 'text' in file ? file.text : '');
      }
      return texts.get(path) ?? '';
    },
  };
}

function toMigration(
  { path, tool }: { path: string; tool: Tool | undefined },
  prefix: string,
  folder: Folder,
): Migration {
  return {
    name: prefix + path,
    hasTool: tool !== undefined,
    toSql(text) {
      try {
        return tool ? checkDownSections(tool.read(text, path, folder), tool) : readPlainFile(text);
      } catch (error) {
        return toProblem(error, prefix, path);
      }
    },
  };
}

/** A down section of another tool means that the folder mixes tools, so following either could run a rollback. */
function checkDownSections(sql: string, { name }: Tool): string {
  const section = findDownSections(sql).find(({ start, end }) => splitStatements(sql.slice(start, end)).length > 0);
  if (!section) return sql;
  const [marker = ''] = sql.slice(section.start).split('\n', 1);
  const line = sql.slice(0, section.start).split('\n').length;
  throw new InvalidMigration(migrationProblems.foreignDownSection(name, marker.trim()), { line });
}

function toProblem(error: unknown, prefix: string, currentPath: string): MigrationProblem {
  if (!(error instanceof InvalidMigration)) throw error;
  const { path = currentPath, line } = error.place;
  return { file: `${prefix}${path}${line === undefined ? '' : `:${line}`}`, problem: error.why };
}
