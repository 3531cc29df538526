import { readdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { scenarioIdIn } from '../../simulator/commands/files/scenario-id.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.ts';
import { isYaml } from '../../terminal/files/yaml-name.ts';

/**
 * Detects duplicate scenario ids. Snapshots are named by id, so a copied scenario would share the original's snapshot.
 */
export class ScenarioIds {
  readonly #suitePathsById = new Map<string, string[]>();
  readonly #idsByFolder = new Map<string, ReadonlyMap<string, readonly string[]>>();

  /** Adds a file of the suite. Returns the first file that has the same id, if there is one. */
  add(id: string, path: string): string | undefined {
    const firstPath = this.#suitePathsById.get(id)?.[0];
    addTo(this.#suitePathsById, id, path);
    return firstPath;
  }

  /** Finds another file with this id, in the suite or among the unselected files next to `path`. */
  findDuplicate(id: string, path: string): string | undefined {
    const folder = dirname(path);
    const idsInFolder = this.#idsByFolder.get(folder) ?? readScenarioIds(folder);
    this.#idsByFolder.set(folder, idsInFolder);
    const pathsWithId = [...(this.#suitePathsById.get(id) ?? []), ...(idsInFolder.get(id) ?? [])];
    return pathsWithId.find((other) => realPathOf(other) !== realPathOf(path));
  }
}

function readScenarioIds(folder: string): Map<string, string[]> {
  const ids = new Map<string, string[]>();
  // Like a suite, this skips hidden files, such as an editor's backups.
  const names = tryOrNull(() => readdirSync(folder))?.filter((name) => isYaml(name) && !name.startsWith('.')) ?? [];
  for (const path of names.sort().map((name) => join(folder, name))) {
    const text = tryOrNull(() => normalizeSource(readScenario(path).text));
    const id = text === null || detectFileKind(text) === 'course' ? null : tryOrNull(() => scenarioIdIn(text));
    if (id !== null) addTo(ids, id, path);
  }
  return ids;
}

function addTo(paths: Map<string, string[]>, id: string, path: string): void {
  const pathsWithId = paths.get(id) ?? [];
  pathsWithId.push(path);
  paths.set(id, pathsWithId);
}

function realPathOf(path: string): string {
  return tryOrNull(() => realpathSync.native(path)) ?? path;
}

function tryOrNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
