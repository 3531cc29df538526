import { limits } from '../../../common/base/limits.js';
import type { FileProblem } from '../../../common/model/diagnostic.js';
import type { ReadFile } from '../../../common/yaml/read-file.js';
import { withoutDownSections } from './down-sections.js';
import { type MigrationPlan, planMigrations } from './plan.js';

const dotSlashSegment = /(?<=^|\/)\.\//g;
/** Does not match the path `/`. */
const trailingSlash = /(?<=.)\/$/;

/** Removes each `./` from the path. */
export function plainPath(path: string): string {
  return path.replace(dotSlashSegment, '');
}

/** The migrations in the folder `path` and its subfolders, or `path` itself if it is not a folder. */
export function filesAt(path: string, readFile: ReadFile): MigrationPlan | { file: string; problem: FileProblem } {
  if (!readFile.list?.(path)) return { applied: [path], skipped: [] };
  const relativePaths: string[] = [];
  const root = path.replace(trailingSlash, '');
  const queue = [root];
  const visited = new Set<string>();
  for (const entry of queue) {
    const folder = readFile.list(entry);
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
    if (queue.length + names.length > limits.migrationFolderEntries) return { file: path, problem: 'too-many-files' };
    queue.push(...names.sort().map((name) => `${entry}/${name}`));
  }
  if (relativePaths.includes('toc.dat')) return { file: path, problem: 'dump-archive' };
  const inRoot = (name: string) => `${root}/${name}`;
  const { applied, skipped } = planMigrations(relativePaths, (name) => {
    const file = readFile(inRoot(name));
    return 'text' in file ? withoutDownSections(file.text) : '';
  });
  return { applied: applied.map(inRoot), skipped: skipped.map(({ file, why }) => ({ file: inRoot(file), why })) };
}
