// Reads the package.json and the tsconfig.json that apply to a file.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { decodeText } from '../../common/base/encoding.ts';
import { loadErrors } from './load-error.ts';

export interface Manifest {
  readonly folder: string;
  readonly name?: string;
  readonly type?: string;
  readonly exports?: unknown;
  readonly imports?: unknown;
}

/** The folders are absolute. */
export interface CompilerOptions {
  readonly baseUrl?: string;
  readonly outDir?: string;
  readonly paths?: Readonly<Record<string, readonly string[]>>;
  /** The folder of the file that defines `paths`. */
  readonly pathsFolder?: string;
  readonly module?: string;
  readonly target?: string;
  readonly emitDecoratorMetadata?: boolean;
}

const stringOrComment = /("(?:\\.|[^"\\])*")|\/\/.*|\/\*[\s\S]*?\*\//g;
const stringOrTrailingComma = /("(?:\\.|[^"\\])*")|,(?=\s*[\]}])/g;

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

export function readText(file: string): string {
  try {
    const bytes = readFileSync(file);
    return (decodeText(bytes) ?? bytes.toString()).replace(/^\uFEFF/, '');
  } catch (error) {
    throw loadErrors.unreadable(file, Object(error).message);
  }
}

export function parseJson(file: string, text: string) {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw loadErrors.syntax(file, undefined, Object(error).message);
  }
}

function findNearest(name: string, path: string): string | null {
  const folder = dirname(path);
  if (folder === path || basename(folder) === 'node_modules') return null;
  return isFile(join(folder, name)) ? join(folder, name) : findNearest(name, folder);
}

export function findManifest(path: string): Manifest | null {
  const file = findNearest('package.json', path);
  return file === null ? null : { ...parseJson(file, readText(file)), folder: dirname(file) };
}

/** Returns null if Node's `require` finds nothing. */
export function resolveAsNode(specifier: string, parent: string): string | null {
  try {
    return createRequire(parent).resolve(specifier);
  } catch {
    return null;
  }
}

/** `${configDir}` is the folder of the project's own file, also in a file that it extends. */
function expandConfigDir(options: unknown, projectFile: string) {
  return JSON.parse(JSON.stringify(options ?? {}), (_key, value) =>
    typeof value === 'string' ? value.replace(/^\$\{configDir\}/, () => dirname(projectFile)) : value,
  );
}

function readCompilerOptions(file: string, children: readonly string[]): CompilerOptions {
  const text = readText(file).replace(stringOrComment, '$1').replace(stringOrTrailingComma, '$1');
  const config = Object(parseJson(file, text.trim() || '{}'));
  const inherited = [config.extends ?? []].flat().map((name) => {
    const base = [name, `${name}.json`, `${name}/tsconfig.json`]
      .map((candidate) => resolveAsNode(candidate, file))
      .find((candidate) => candidate?.endsWith('.json'));
    return base && !children.includes(base) ? readCompilerOptions(base, [...children, file]) : {};
  });
  const own = { ...expandConfigDir(config.compilerOptions, children[0] ?? file) };
  for (const key of ['baseUrl', 'outDir'])
    if (typeof own[key] === 'string') own[key] = resolve(dirname(file), own[key]);
  if (own.paths) own.pathsFolder = dirname(file);
  return Object.assign({}, ...inherited, own);
}

/** Returns null if no tsconfig.json applies. */
export function findCompilerOptions(path: string): CompilerOptions | null {
  const file = findNearest('tsconfig.json', path);
  return file === null ? null : readCompilerOptions(file, []);
}

/** What tsc writes for a file: always CommonJS, the format that Node expects there, or something else. */
export function findBuildFormat(path: string): 'commonjs' | 'node' | 'other' {
  const options = findCompilerOptions(path);
  if (!options) return 'other';
  const byDefault = /^es[35]$/i.test(options.target ?? 'es5') ? 'commonjs' : 'es6';
  const module = String(options.module ?? byDefault).toLowerCase();
  if (module.startsWith('node')) return 'node';
  return module === 'commonjs' ? module : 'other';
}
