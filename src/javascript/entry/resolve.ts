// Finds the file of an import. Node's resolver ignores the `paths` and the file extensions of TypeScript.

import { realpathSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findPackageName } from '../call-stack.ts';
import { findCompilerOptions, findManifest, isFile, type Manifest, resolveAsNode } from './project-files.ts';

export type ImportKind = 'import' | 'require';

export const typeScriptFile = /\.[cm]?tsx?$/;
const packageSpecifier = /^((?:@[^/]+\/)?[^/]+)(.*)$/;

function findFile(path: string, parent: string): string | null {
  const asTypeScript = [path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2'), `${path}.ts`, `${path}.tsx`];
  const asJavaScript = [path, `${path}.js`, `${path}.json`];
  const files = typeScriptFile.test(parent) ? [...asTypeScript, ...asJavaScript] : [...asJavaScript, ...asTypeScript];
  const file = files.find(isFile) ?? resolveAsNode(path, parent) ?? [join(path, 'index.ts')].find(isFile);
  return file ? realpathSync(file) : null;
}

function listTargets(target: unknown, kind: ImportKind): string[] {
  if (typeof target === 'string') return [target];
  return Object.entries(target ?? {})
    .filter(([condition]) => Array.isArray(target) || ['node', kind, 'default'].includes(condition))
    .flatMap(([, nested]) => listTargets(nested, kind));
}

/** Looks a name up in `exports`, `imports` or `paths`. Among the patterns, the one with the longest prefix wins. */
function mapName(table: unknown, name: string, kind: ImportKind): string[] {
  const targets: Record<string, unknown> = Object(table);
  if (Object.hasOwn(targets, name)) return listTargets(targets[name], kind);
  const patterns = Object.keys(targets)
    .filter((key) => key.includes('*'))
    .sort((one, other) => other.indexOf('*') - one.indexOf('*') || other.length - one.length);
  for (const pattern of patterns) {
    const [prefix = '', suffix = ''] = pattern.split('*');
    if (!name.startsWith(prefix) || !name.endsWith(suffix)) continue;
    const match = name.slice(prefix.length, name.length - suffix.length);
    return listTargets(targets[pattern], kind).map((target) => target.replaceAll('*', () => match));
  }
  return [];
}

/** A package with `exports` may import itself by its name. */
function findPackage(name: string, parent: string): Manifest | null {
  const own = findManifest(parent);
  if (own?.name === name && own.exports) return own;
  const folders = createRequire(parent).resolve.paths(`${name}/`) ?? [];
  const file = folders.map((folder) => join(folder, name, 'package.json')).find(isFile);
  return file ? findManifest(file) : null;
}

function resolveExport(specifier: string, parent: string, kind: ImportKind): string | null {
  const [, name = '', subpath = ''] = packageSpecifier.exec(specifier) ?? [];
  const manifest = findPackage(name, parent);
  if (!manifest?.exports) return null;
  const hasSubpaths = Object.keys(manifest.exports).some((key) => key.startsWith('.'));
  const table = hasSubpaths ? manifest.exports : { '.': manifest.exports };
  const [target] = mapName(table, `.${subpath}`, kind);
  return target ? findFile(join(manifest.folder, target), manifest.folder) : null;
}

function resolveAlias(specifier: string, parent: string, kind: ImportKind): string | null {
  const { baseUrl, outDir, paths, pathsFolder = '' } = findCompilerOptions(parent) ?? {};
  // The aliases name source files. A compiled file would get second copies of its modules from them.
  if (outDir && !typeScriptFile.test(parent) && parent.startsWith(join(outDir, '/'))) return null;
  const candidates = mapName(paths, specifier, kind).map((target) => resolve(baseUrl ?? pathsFolder, target));
  if (baseUrl) candidates.push(join(baseUrl, specifier));
  return candidates.map((path) => findFile(path, parent)).find((file) => file && !file.endsWith('.d.ts')) ?? null;
}

function resolvePackage(specifier: string, parent: string, kind: ImportKind): string | null {
  const manifest = specifier.startsWith('#') ? findManifest(parent) : null;
  const [target] = mapName(manifest?.imports, specifier, kind);
  if (manifest && target) return resolveImport(target, join(manifest.folder, 'package.json'), kind);
  return resolveExport(specifier, parent, kind) ?? resolveAsNode(specifier, parent);
}

/** Returns a real path, a name such as `node:fs`, or null. */
export function resolveImport(specifier: string, parent: string, kind: ImportKind): string | null {
  if (isBuiltin(specifier)) return specifier.replace(/^(?:node:)?/, 'node:');
  if (specifier.startsWith('file:')) return findFile(fileURLToPath(specifier), parent);
  if (isAbsolute(specifier)) return findFile(specifier, parent);
  if (/^\.\.?(?:[\\/]|$)/.test(specifier))
    return findFile(join(dirname(parent), specifier, specifier.endsWith('.') ? '/' : ''), parent);
  if (findPackageName(parent) !== null) return resolvePackage(specifier, parent, kind);
  if (!typeScriptFile.test(parent))
    return resolvePackage(specifier, parent, kind) ?? resolveAlias(specifier, parent, kind);
  return (
    resolveAlias(specifier, parent, kind) ??
    resolvePackage(specifier, parent, kind) ??
    resolveExport(specifier, parent, 'import')
  );
}
