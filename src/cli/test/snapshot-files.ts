import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, statSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { customCourse } from '../../simulator/catalog/current-course.ts';
import type { ForceFlag } from '../../simulator/commands/files/named-output.ts';
import { hasSnapshotText, isReadOnly, snapshotFolder } from '../../simulator/commands/files/protection.ts';
import { isFolder } from '../../simulator/commands/folder-search.ts';
import { listSearchedFolders } from '../../simulator/commands/scenario-paths.ts';
import { parseFile } from '../../simulator/load/load.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.ts';
import { listVariantNames } from '../../simulator/suite/cases.ts';
import type { SnapshotFile } from '../../simulator/suite/snapshot.ts';
import { isYaml } from '../../terminal/files/yaml-name.ts';
import { fileOutput } from '../../terminal/output.ts';
import { type SuiteFile, toDisplayPath } from './suite-files.ts';

const extension = '.txt';
const idLinePattern = /^id:[ "']*([a-z0-9-]+)/m;
/** `id.txt` or `id.variant.txt` at the end of a path. Captures the id. */
const snapshotNamePattern = /([^/\\.]+)(?:\.[^/\\.]+)?\.txt$/;

/** The snapshot of the case `name`, in `__snapshots__` next to its scenario. */
export function openSnapshotFile(
  { path, file, findDuplicate }: SuiteFile,
  name: string,
  { force }: ForceFlag,
): SnapshotFile {
  const folder = join(dirname(path), snapshotFolder);
  const target = join(folder, name + extension);
  return {
    name: snapshotDisplayName(file, name + extension),
    read: () => {
      try {
        // Git may have converted the line endings.
        return { text: normalizeSource(readFileSync(target, 'utf8')) };
      } catch (error) {
        const failure = error as NodeJS.ErrnoException;
        return failure.code === 'ENOENT' ? null : { reason: fileErrorText(failure) };
      }
    },
    write: async (text) => {
      const duplicate = findDuplicate();
      if (duplicate !== null) return simulatorMessages().duplicateSnapshotId(duplicate);
      try {
        if (!force && isReadOnly(target)) return simulatorMessages().snapshotIsReadOnly;
        mkdirSync(folder, { recursive: true });
        const output = fileOutput(target);
        try {
          output.write(text);
          await output.finish();
        } finally {
          output.abandon();
        }
        return null;
      } catch (error) {
        return error instanceof UsageError ? error.message : fileErrorText(error);
      }
    },
  };
}

function snapshotDisplayName(file: string, name: string): string {
  const folder = file.includes('/') ? file.slice(0, file.lastIndexOf('/') + 1) : '';
  return `${folder}${snapshotFolder}/${name}`;
}

/** A snapshot that belongs to no scenario. */
export interface ObsoleteSnapshot {
  readonly name: string;
  readonly path: string;
  /** False if it only lies beside a file that the user has named. */
  readonly isUnderGivenPath: boolean;
}

/**
 * Searches the folders under `paths`, and those of `files`. A file counts as a snapshot only if its text starts with the
 * id in its name. Every scenario in a folder keeps its snapshots, even if it is not in `files`.
 */
export function findObsoleteSnapshots(paths: readonly string[], files: readonly SuiteFile[]): ObsoleteSnapshot[] {
  const candidates = [
    ...listSearchedFolders(paths).map((folder) => ({
      folder,
      shownFolder: toDisplayPath(join(folder, snapshotFolder)),
      isUnderGivenPath: true,
    })),
    ...files.map(({ path, file }) => ({
      folder: dirname(path),
      shownFolder: dirname(snapshotDisplayName(file, extension)),
      isUnderGivenPath: false,
    })),
  ].filter(({ folder }) => isFolder(join(folder, snapshotFolder)));
  const skipsOtherYaml = paths.length === 0 && !customCourse();
  const searched = new Set<string>();
  return candidates.flatMap(({ folder, shownFolder, isUnderGivenPath }) => {
    const realPath = realpathSync(folder);
    if (searched.has(realPath)) return [];
    searched.add(realPath);
    const namesInUse = new Set(
      listFolder(folder)
        .filter(isYaml)
        .flatMap((name) => possibleSnapshotNames(join(folder, name), skipsOtherYaml)),
    );
    return listFolder(join(folder, snapshotFolder))
      .filter((name) => !namesInUse.has(name))
      .map((name) => ({ name: `${shownFolder}/${name}`, path: join(folder, snapshotFolder, name), isUnderGivenPath }))
      .filter(({ path }) => isSnapshot(path));
  });
}

/** @throws UsageError */
export function removeSnapshots(snapshots: readonly ObsoleteSnapshot[]): void {
  for (const { name, path } of snapshots) {
    try {
      unlinkSync(path);
    } catch (error) {
      throw new UsageError(commonMessages().cannotWrite(escapeControlChars(name), fileErrorText(error)));
    }
  }
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

function isSnapshot(path: string): boolean {
  const [, id] = snapshotNamePattern.exec(path) ?? [];
  try {
    if (id === undefined || !statSync(path).isFile()) return false;
    const text = normalizeSource(readFileSync(path, 'utf8'));
    // Without a title, the first line is only the id, which is too little to delete a file.
    return text.startsWith(`${id} · `) || hasSnapshotText(basename(path), text);
  } catch {
    return false;
  }
}

/**
 * An invalid scenario keeps all snapshots with its id, or the whole folder if its id cannot be read. YAML of an unknown
 * kind may be one, unless the run skips such files.
 */
function possibleSnapshotNames(path: string, skipsOtherYaml: boolean): string[] {
  const text = readYaml(path);
  if (text === null) return [];
  const kind = detectFileKind(text);
  if (kind !== 'scenario' && (kind !== 'unknown' || skipsOtherYaml)) return [];
  const loaded = parseFile({ path, text });
  if (loaded.kind === 'scenario') {
    const { scenario } = loaded;
    const variantNames = listVariantNames(scenario).map((variant) => `${scenario.id}.${variant}`);
    return [scenario.id, ...variantNames].map((name) => name + extension);
  }
  const allSnapshots = listFolder(join(dirname(path), snapshotFolder));
  const [, id] = idLinePattern.exec(text) ?? [];
  return id === undefined ? allSnapshots : allSnapshots.filter((name) => name.startsWith(`${id}.`));
}

/** Returns null if the path is no file, and an empty text if the file is unreadable. */
function readYaml(path: string): string | null {
  if (!existsSync(path) || isFolder(path)) return null;
  try {
    return readScenario(path).text;
  } catch (error) {
    if (error instanceof UsageError) return '';
    throw error;
  }
}
