// The module instances of one start: those of the service's own files, and those of its packages.

import Module from 'node:module';
import { pathToFileURL } from 'node:url';
import { patchLoadedFile } from '../postgres/query-origins.js';
import { replaceLogTransport } from '../sandbox/log-file-patches.js';
import { EntryLoadError, MissingModule } from './load-error.js';
import { type ImportKind, typeScriptFile } from './resolve.js';
import { type ServiceFile, type ServiceFiles, withoutGuards } from './service-files.js';
import type { StartGlobals } from './start-globals.js';

type Namespace = Record<string, unknown>;

/** Node's `module`. */
interface CommonModule {
  exports: unknown;
  loaded: boolean;
  readonly require: (specifier: string) => unknown;
}

/** A file as an `import` sees it. */
interface LinkedModule {
  readonly file: ServiceFile;
  namespace: Namespace;
  readonly dependencies: LinkedModule[];
  /** The dependencies of `export * from`. */
  readonly reexported: LinkedModule[];
  /** Null for CommonJS. */
  body: Generator | AsyncGenerator | null;
  /** Set when the evaluation begins. A promise means that it has met a top-level `await`. */
  evaluation?: { promise?: Promise<unknown> | undefined; error?: unknown };
}

function addGetters(namespace: Namespace, source: Namespace): void {
  for (const name of Object.keys(source))
    if (name !== 'default' && !Object.hasOwn(namespace, name))
      Object.defineProperty(namespace, name, { enumerable: true, get: () => source[name] });
}

export class ModuleRegistry {
  /** `require.cache` */
  readonly #cache: Record<string, CommonModule> = Object.create(null);
  readonly #linked = new Map<ServiceFile, LinkedModule>();
  #main: CommonModule | undefined;

  constructor(
    readonly files: ServiceFiles,
    readonly globals: StartGlobals,
    readonly onLoadError: (error: EntryLoadError) => void,
  ) {}

  async evaluateMain(): Promise<void> {
    const { main } = this.files;
    if (this.#isModule(main)) await this.#import(main);
    else this.#require(main, null);
  }

  createRequire(file: ServiceFile) {
    const load = (specifier: string) =>
      this.#require(this.#resolve(specifier, file, 'require'), this.#cache[file.path]);
    const resolve = (specifier: string, options?: { paths?: string[] }) =>
      options || Module.isBuiltin(specifier)
        ? file.nodeRequire.resolve(specifier, options)
        : this.#resolve(specifier, file, 'require').path;
    resolve.paths = file.nodeRequire.resolve.paths;
    load.resolve = resolve;
    load.cache = this.#cache;
    load.main = this.#main;
    load.extensions = Object(Module)._extensions;
    return load;
  }

  #resolve(specifier: string, parent: ServiceFile, kind: ImportKind): ServiceFile {
    const file = this.files.resolve(specifier, parent, kind);
    if (file) return file;
    throw new MissingModule(specifier, parent.path, kind === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND');
  }

  /** A service that caught this error would go on without code that it has in production. */
  #compile(file: ServiceFile) {
    if (file.compiled) return file.compiled;
    this.globals.watchTurn();
    try {
      return this.files.compile(file);
    } catch (error) {
      if (error instanceof EntryLoadError) this.onLoadError(error);
      throw error;
    }
  }

  #isModule(file: ServiceFile): boolean {
    return !file.isBuiltIn && this.#compile(file).imports !== null;
  }

  #require(file: ServiceFile, parent?: CommonModule | null): unknown {
    const { path } = file;
    const known = this.#cache[path];
    if (known) return known.exports;
    if (file.isBuiltIn) return this.globals.shared.getBuiltIn(path, () => withoutGuards(() => file.nodeRequire(path)));
    if (this.#isModule(file)) return this.#requireModule(file);
    const module = this.#createModule(file, parent);
    this.#cache[path] = module;
    try {
      this.#run(file, module);
    } catch (error) {
      delete this.#cache[path];
      throw error;
    }
    module.loaded = true;
    patchLoadedFile(path, module.exports);
    replaceLogTransport(path, module);
    return module.exports;
  }

  #requireModule(file: ServiceFile): unknown {
    const module = this.#link(file);
    if (this.#evaluate(module)) {
      const error = new Error(`require() cannot load ${file.path}, which has a top-level await`);
      throw Object.assign(error, { code: 'ERR_REQUIRE_ASYNC_MODULE' });
    }
    const { namespace } = module;
    if (!('__esModule' in namespace)) Object.defineProperty(namespace, '__esModule', { value: true });
    return namespace['module.exports'] ?? namespace;
  }

  #createModule(file: ServiceFile, parent?: CommonModule | null): CommonModule {
    const isMain = file === this.files.main;
    const module = {
      constructor: Module,
      id: isMain ? '.' : file.path,
      filename: file.path,
      path: file.folder,
      paths: [],
      children: [],
      parent,
      exports: {},
      loaded: false,
      require: this.createRequire(file),
    };
    if (isMain) {
      this.#main = module;
      module.require.main = module;
      Reflect.set(process, 'mainModule', module);
    }
    return module;
  }

  #run(file: ServiceFile, module: CommonModule, imports?: object, onExports?: (namespace: Namespace) => void) {
    const { run, usesMeta } = this.#compile(file);
    const { exports, require } = module;
    const load = async (specifier: unknown) => this.#import(this.#resolve(String(specifier), file, 'import'));
    const meta = usesMeta && this.#createMeta(file);
    return run.call(exports, load, meta, imports, onExports, exports, require, module, file.path, file.folder);
  }

  #createMeta(file: ServiceFile) {
    const url = pathToFileURL(file.path).href;
    const resolve = (specifier: string) => {
      if (specifier.startsWith('.')) return new URL(specifier, url).href;
      const { path } = this.#resolve(specifier, file, 'import');
      return path.startsWith('node:') ? path : pathToFileURL(path).href;
    };
    return { url, filename: file.path, dirname: file.folder, main: file === this.files.main, resolve };
  }

  async #import(file: ServiceFile): Promise<Namespace> {
    const module = this.#link(file);
    // The importer finishes first. And only after a tick does an async generator resume without a delay.
    await null;
    await this.#evaluate(module);
    return module.namespace;
  }

  /** Defines the exports of a module and of all its imports, so that a cycle can use them. */
  #link(file: ServiceFile): LinkedModule {
    const known = this.#linked.get(file);
    if (known) return known;
    const module: LinkedModule = { file, namespace: {}, dependencies: [], reexported: [], body: null };
    const imports = file.isBuiltIn ? null : this.#compile(file).imports;
    this.#linked.set(file, module);
    if (!imports) return module;
    const namespaces: Record<string, Namespace> = {};
    module.body = this.#run(file, this.#createModule(file), namespaces, (namespace) => {
      module.namespace = namespace;
    });
    void module.body?.next();
    try {
      for (const [index, { specifier, exportsAll }] of imports.entries()) {
        const dependency = this.#link(this.#resolve(specifier, file, 'import'));
        namespaces[`at${index}`] = dependency.namespace;
        module.dependencies.push(dependency);
        if (exportsAll) module.reexported.push(dependency);
      }
    } catch (error) {
      module.evaluation = { error };
      throw error;
    }
    return module;
  }

  #evaluate(module: LinkedModule): Promise<unknown> | undefined {
    if (!module.evaluation) {
      module.evaluation = {};
      try {
        if (module.body) module.evaluation.promise = this.#evaluateBody(module);
        else this.#importCommonJs(module);
      } catch (error) {
        module.evaluation.error = error;
      }
    }
    if ('error' in module.evaluation) throw module.evaluation.error;
    return module.evaluation.promise;
  }

  #evaluateBody(module: LinkedModule): Promise<unknown> | undefined {
    const { namespace, body, dependencies } = module;
    const sources = new Set(module.reexported);
    for (const source of sources) {
      addGetters(namespace, source.namespace);
      for (const nested of source.reexported) sources.add(nested);
    }
    const pending = dependencies.flatMap((dependency) => this.#evaluate(dependency) ?? []);
    // CommonJS has its exports only now.
    for (const source of sources) if (!source.body) addGetters(namespace, source.namespace);
    const result = pending.length > 0 ? Promise.all(pending).then(() => body?.next()) : body?.next();
    return result instanceof Promise ? result : undefined;
  }

  #importCommonJs({ file, namespace }: LinkedModule): void {
    const exports = this.#require(file);
    const members: Namespace = Object(exports);
    namespace.default = members.__esModule && typeScriptFile.test(file.path) ? members.default : exports;
    addGetters(namespace, members);
  }
}
