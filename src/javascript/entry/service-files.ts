import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { findSeekPatch } from '../kafka/seeks.ts';
import { findDriverPatch } from '../postgres/query-origins.ts';
import { programContext } from '../sandbox/guards.ts';
import { findTransportPatch } from '../sandbox/log-file-patches.ts';
import type { FilePatch } from '../sandbox/patches.ts';
import { outsideSandbox } from '../sandbox/sandbox.ts';
import { turnCounter } from '../sandbox/turn.ts';
import { type CompiledFile, compileFile } from './compile.ts';
import { type ImportKind, resolveImport, typeScriptFile } from './resolve.ts';
import { sourceMaps } from './source-maps.ts';
import { Transformer } from './transform.ts';

/** What all starts know about a file, or about a built-in module. */
export interface ServiceFile {
  readonly path: string;
  readonly folder: string;
  readonly isBuiltIn: boolean;
  readonly isTypeScript: boolean;
  /** What each start does to the file's module, once it has run. */
  readonly patches: readonly FilePatch[];
  readonly nodeRequire: NodeJS.Require;
  readonly resolved: Record<ImportKind, Map<string, ServiceFile | null>>;
  compiled?: CompiledFile;
}

/** esbuild needs a worker thread and a child process. */
export function withoutGuards<Result>(work: () => Result): Result {
  return outsideSandbox(() => programContext.exit(work));
}

/** Resolves and compiles each file of a service once. It runs none of them. */
export class ServiceFiles {
  readonly main: ServiceFile;
  readonly #files = new Map<string, ServiceFile>();
  readonly #transformer: Transformer;

  constructor(mainPath: string) {
    this.#transformer = new Transformer(mainPath);
    this.main = this.get(mainPath);
  }

  get(path: string): ServiceFile {
    const isBuiltIn = path.startsWith('node:');
    const file = this.#files.get(path) ?? {
      path,
      folder: dirname(path),
      isBuiltIn,
      isTypeScript: typeScriptFile.test(path),
      patches: [findDriverPatch(path), findSeekPatch(path), findTransportPatch(path)].filter((patch) => patch !== null),
      nodeRequire: isBuiltIn ? this.main.nodeRequire : createRequire(path),
      resolved: { import: new Map(), require: new Map() },
    };
    this.#files.set(path, file);
    return file;
  }

  resolve(specifier: string, parent: ServiceFile, kind: ImportKind): ServiceFile | null {
    const known = parent.resolved[kind].get(specifier);
    if (known !== undefined) return known;
    const path = outsideSandbox(() => resolveImport(specifier, parent.path, kind));
    const file = path === null ? null : this.get(path);
    parent.resolved[kind].set(specifier, file);
    return file;
  }

  compile(file: ServiceFile): CompiledFile {
    if (file.compiled) return file.compiled;
    file.compiled = withoutGuards(() => compileFile(file.path, this.#transformer));
    if (file.compiled.maps.length > 0) sourceMaps.set(file.path, file.compiled.maps);
    // A long first start is no endless loop.
    Atomics.add(turnCounter, 0, 2);
    return file.compiled;
  }

  close(): void {
    for (const { path, compiled } of this.#files.values())
      if (sourceMaps.get(path) === compiled?.maps) sourceMaps.delete(path);
  }
}
