// Runs in the holder, and mounts an overlay on each protected folder. The real files are its read-only lower layer, and
// all changes go to an upper layer that is removed afterwards.

import { execFileSync } from 'node:child_process';
import { chmodSync, closeSync, existsSync, mkdirSync, openSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type FilePlan, isInside } from './file-plan.ts';

interface Overlay {
  readonly folder: string;
  /** The upper layer, as a path in the holder's mount namespace. */
  readonly changes: string;
}

export interface Overlays {
  readonly mounted: readonly Overlay[];
  /** The folders on which no overlay could be mounted. Their writes are real. */
  readonly unprotected: readonly string[];
}

/** Linux's flag for a descriptor that only names a file, and so needs no read permission. */
const openPathOnly = 0o10000000;

/**
 * `userxattr` lets an ordinary user replace a folder, and `volatile` saves a sync of the whole disk. The layers are
 * passed as descriptors, so that their paths need no escaping.
 */
const overlayOptions = 'userxattr,volatile,lowerdir=/proc/self/fd/3,upperdir=/proc/self/fd/4,workdir=/proc/self/fd/5';

/** `scratchFolder` must be inside a kept path. */
export function mountOverlays(mount: string, { folders, keptPaths }: FilePlan, scratchFolder: string): Overlays {
  const mounted: Overlay[] = [];
  const unprotected: string[] = [];
  for (const [index, folder] of folders.entries()) {
    // No command can enter what the holder cannot, such as another user's private folder.
    if (!existsSync(`${folder}/.`)) continue;
    if (mounted.some((overlay) => isInside(folder, overlay.folder))) continue;
    // The overlay hides the real files, so they must be opened before it is mounted.
    const realFiles = keptPaths
      .filter((path) => isInside(path, folder) && existsSync(path))
      .map((path) => ({ path, descriptor: openSync(path, openPathOnly) }));
    const overlay = tryOverlay(mount, folder, join(scratchFolder, `overlay-${index}`));
    if (overlay) mounted.push(overlay);
    else unprotected.push(folder);
    for (const { path, descriptor } of realFiles) {
      if (overlay) runMount(mount, ['--rbind', '/proc/self/fd/3', path], [descriptor]);
      closeSync(descriptor);
    }
  }
  return { mounted, unprotected };
}

/** The kernel refuses a folder that has a mount below it, because the overlay would reveal what that mount covers. */
function tryOverlay(mount: string, folder: string, layers: string): Overlay | null {
  mkdirSync(layers);
  try {
    return mountOverlay(mount, folder, layers);
  } catch {
    // Some file systems cannot hold an upper layer, such as the overlay that is a container's root.
  }
  try {
    runMount(mount, ['-t', 'tmpfs', 'tmpfs', layers]);
    return mountOverlay(mount, folder, layers);
  } catch {
    return null;
  }
}

function mountOverlay(mount: string, folder: string, layers: string): Overlay {
  const changes = join(layers, 'upper');
  const workFolder = join(layers, 'work');
  for (const path of [changes, workFolder]) mkdirSync(path);
  // The overlay's root shows the mode of the upper layer.
  chmodSync(changes, statSync(folder).mode);
  const descriptors = [folder, changes, workFolder].map((path) => openSync(path, openPathOnly));
  try {
    runMount(mount, ['-t', 'overlay', '-o', overlayOptions, 'overlay', folder], descriptors);
  } finally {
    for (const descriptor of descriptors) closeSync(descriptor);
  }
  return { folder, changes };
}

/** `mount` gets the descriptors as 3, 4 and so on. */
function runMount(mount: string, args: readonly string[], descriptors: readonly number[] = []): void {
  execFileSync(mount, ['-n', '--no-canonicalize', ...args], { stdio: ['ignore', 'ignore', 'pipe', ...descriptors] });
}
