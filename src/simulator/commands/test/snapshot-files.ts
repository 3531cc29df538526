import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { ForceFlag } from '../../../cli/files/named-output.js';
import { hasSnapshotText, isReadOnly, snapshotFolder } from '../../../cli/files/protection.js';
import { isYaml } from '../../../cli/files/yaml-name.js';
import { fileOutput } from '../../../cli/output.js';
import { commonMessages, fileErrorText } from '../../../common/messages/common-messages.js';
import { UsageError } from '../../../common/model/errors.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { normalizeSource } from '../../../common/yaml/normalize-source.js';
import { parseFile } from '../../load/load.js';
import { simulatorMessages } from '../../messages/simulator-messages.js';
import { detectFileKind } from '../../scenario/expand/definitions.js';
import { listVariantNames } from '../../suite/cases.js';
import type { SnapshotFile } from '../../suite/snapshot.js';
import type { SuiteFile } from './suite-files.js';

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
}

/**
 * Searches the folders of `files`. A file counts as a snapshot only if its text starts with the id in its name. Every
 * scenario in the folder keeps its snapshots, even if it is not in `files`.
 */
export function findObsoleteSnapshots(files: readonly SuiteFile[]): ObsoleteSnapshot[] {
  const folders = new Map(files.map(({ path, file }) => [dirname(path), file]));
  return [...folders].flatMap(([folder, file]) => {
    const snapshots = listFolder(join(folder, snapshotFolder)).filter((name) =>
      isSnapshot(join(folder, snapshotFolder, name)),
    );
    if (snapshots.length === 0) return [];
    const namesInUse = new Set(
      listFolder(folder)
        .filter(isYaml)
        .flatMap((name) => possibleSnapshotNames(join(folder, name))),
    );
    return snapshots
      .filter((name) => !namesInUse.has(name))
      .map((name) => ({ name: snapshotDisplayName(file, name), path: join(folder, snapshotFolder, name) }));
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

/** An invalid scenario keeps all snapshots with its id, or the whole folder if its id cannot be read. */
function possibleSnapshotNames(path: string): string[] {
  if (!existsSync(path)) return [];
  const text = readFileSync(path, 'utf8');
  if (['service', 'course', 'compose'].includes(detectFileKind(text))) return [];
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
