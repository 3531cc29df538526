// A worker's in-memory file system. The page downloads the files.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Files } from '../../../common/platform/platform.ts';
import type { Bytes, Manifest } from './messages.ts';
import { scope } from './sandbox.ts';

export const { manifest } = scope.startData as { readonly manifest: Manifest };

export const assets = new Map<string, Bytes>();

export function asset(name: string): Bytes {
  return assertDefined(assets.get(name), `file ${name}`);
}

/** Returns an asset and removes it to free memory. Use this for a large file that is read once. */
export function takeAsset(name: string): Bytes {
  const bytes = asset(name);
  assets.delete(name);
  return bytes;
}

const isArchive = (path: string) => path.endsWith('.tar');

function read(path: string): Bytes {
  if (isArchive(path)) return takeAsset('data.tar.gz');
  return Object.hasOwn(manifest.files, path) ? new TextEncoder().encode(manifest.files[path]) : notFound(path);
}

function notFound(path: string): never {
  throw Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
}

export const browserFiles: Files = {
  packagePath: (name) => name,
  urlToPath: (url) => notFound(url.href),
  resolveBeside: () => null,
  resolve: (_folder, name) => notFound(name),
  list: notFound,
  exists: (path) => isArchive(path) || Object.hasOwn(manifest.files, path),
  stat: (path) => ({ kind: 'file', bytes: read(path).length }),
  read,
};
