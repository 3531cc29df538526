// The module instances of one start: those of the service's own files, and those of its packages.

import Module from 'node:module';
import { pathToFileURL } from 'node:url';
import { clientDate, clientMath } from '../kafka/client-globals.ts';
import type { ImportStyle } from './compile.ts';
import { EntryLoadError, MissingModule } from './load-error.ts';
import { ModuleEvaluation } from './module-evaluation.ts';
import {
  addGetters,
  copyExports,
  createTypeScriptImports,
  defineTypeScriptExports,
  markAsNamespace,
  type Namespace,
  sortNames,
  toTypeScriptNamespace,
} from './namespaces.ts';
import type { ImportKind } from './resolve.ts';
import { type ServiceFile, type ServiceFiles, withoutGuards } from './service-files.ts';
import type { StartGlobals } from './start-globals.ts';

/** Node's `module`. */
interface CommonModule {
  exports: unknown;
  loaded: boolean;
  readonly require: (specifier: string) => unknown;
}

/** A file as an `import` sees it. */
interface LinkedModule {
  /** That of CommonJS is empty until the file has run. */
  readonly namespace: Namespace;
  readonly evaluation: ModuleEvaluation;
  /** The dependencies of `export * from`. */
  readonly reexported: LinkedModule[];
  /** For CommonJS that has not run yet: the namespaces that will get its exports too. */
  readonly reexporters?: Namespace[];
}

/** Follows `export * from`, also through a cycle. */
function addReexports({ namespace, reexported }: LinkedModule): void {
  const sources = new Set(reexported);
  for (const source of sources) {
    addGetters(namespace, source.namespace);
    source.reexporters?.push(namespace);
    for (const nested of source.reexported) sources.add(nested);
  }
  if (sources.size > 0) sortNames(namespace);
}

export class ModuleRegistry {
  readonly files: ServiceFiles;
  readonly globals: StartGlobals;
  readonly onLoadError: (error: EntryLoadError) => void;
  /** `require.cache` */
  readonly #cache: Record<string, CommonModule> = Object.create(null);
  readonly #linked = new Map<ServiceFile, LinkedModule>();
  /** TypeScript that is built as CommonJS, for the importers that see it as Node does. */
  readonly #linkedBuilds = new Map<ServiceFile, LinkedModule>();
  #main: CommonModule | undefined;

  constructor(files: ServiceFiles, globals: StartGlobals, onLoadError: (error: EntryLoadError) => void) {
    this.files = files;
    this.globals = globals;
    this.onLoadError = onLoadError;
  }

  async evaluateMain(): Promise<void> {
    const { main } = this.files;
    if (this.#isModule(main)) await this.#import(main, 'source');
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
      this.#runCommonJs(file, module);
    } catch (error) {
      delete this.#cache[path];
      throw error;
    }
    module.loaded = true;
    for (const patch of file.patches) patch(module);
    return module.exports;
  }

  #requireModule(file: ServiceFile): unknown {
    const { namespace, evaluation } = this.#linkGraph(file, 'source');
    if (evaluation.mayWait()) {
      const error = new Error(`require() cannot load ${file.path}, which has a top-level await`);
      throw Object.assign(error, { code: 'ERR_REQUIRE_ASYNC_MODULE' });
    }
    evaluation.evaluate();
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

  #runCommonJs(file: ServiceFile, module: CommonModule): void {
    if (!file.isTypeScript) {
      this.#run(file, module);
      return;
    }
    const exports: Namespace = Object(module.exports);
    const imports = createTypeScriptImports(exports, module.require);
    this.#run(file, module, imports, (getters) => defineTypeScriptExports(exports, getters));
  }

  #run(file: ServiceFile, module: CommonModule, imports?: object, onExports?: (namespace: Namespace) => void) {
    const { run, usesMeta } = this.#compile(file);
    const { exports, require } = module;
    const load = (specifier: unknown) => this.#importDynamically(specifier, file);
    const meta = usesMeta && this.#createMeta(file);
    return run.call(
      exports,
      load,
      meta,
      imports,
      onExports,
      exports,
      require,
      module,
      file.path,
      file.folder,
      clientDate,
      clientMath,
    );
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

  async #importDynamically(specifier: unknown, parent: ServiceFile): Promise<Namespace> {
    const { importStyle } = this.#compile(parent);
    const file = this.#resolve(String(specifier), parent, importStyle === 'require' ? 'require' : 'import');
    if (importStyle !== 'require' || this.#isModule(file)) return this.#import(file, importStyle);
    await null;
    return toTypeScriptNamespace(this.#require(file, this.#cache[parent.path]));
  }

  async #import(file: ServiceFile, style: ImportStyle): Promise<Namespace> {
    const { namespace, evaluation } = this.#linkGraph(file, style);
    // The importer finishes first. And only after a tick does an async generator resume without a delay.
    await null;
    await evaluation.evaluate();
    return namespace;
  }

  /** Defines the exports of a module and of all its imports, so that a cycle can use them. */
  #linkGraph(file: ServiceFile, style: ImportStyle): LinkedModule {
    const added: LinkedModule[] = [];
    try {
      return this.#link(file, style, added);
    } finally {
      for (const module of added) addReexports(module);
    }
  }

  #link(file: ServiceFile, style: ImportStyle, added: LinkedModule[]): LinkedModule {
    if (!this.#isModule(file)) return this.#linkCommonJs(file, style);
    const known = this.#linked.get(file);
    if (known) return known;
    const { imports, importStyle, hasAwait } = this.#compile(file);
    const namespaces: Record<string, Namespace> = {};
    let namespace: Namespace = {};
    const body: Generator | AsyncGenerator = this.#run(file, this.#createModule(file), namespaces, (getters) => {
      namespace = markAsNamespace(getters);
    });
    void body.next();
    const evaluation = new ModuleEvaluation(() => body.next(), hasAwait);
    const module: LinkedModule = { namespace, evaluation, reexported: [] };
    this.#linked.set(file, module);
    added.push(module);
    try {
      for (const [index, { specifier, exportsAll }] of (imports ?? []).entries()) {
        const dependency = this.#link(this.#resolve(specifier, file, 'import'), importStyle, added);
        namespaces[`at${index}`] = dependency.namespace;
        evaluation.dependencies.push(dependency.evaluation);
        if (exportsAll) module.reexported.push(dependency);
      }
    } catch (error) {
      evaluation.fail(error);
      throw error;
    }
    return module;
  }

  #linkCommonJs(file: ServiceFile, style: ImportStyle): LinkedModule {
    const { isTypeScript } = file;
    const isBuild = isTypeScript && style === 'node';
    const isSource = isTypeScript && !isBuild;
    const linked = isBuild ? this.#linkedBuilds : this.#linked;
    const known = linked.get(file);
    if (known) return known;
    const namespace = markAsNamespace(Object.create(null));
    const reexporters: Namespace[] = [];
    const run = () => {
      const exports = this.#require(file);
      const members: Namespace = Object(exports);
      namespace.default = isSource && members.__esModule ? members.default : exports;
      // The sandbox replaces the functions of built-in modules.
      if (isSource || file.isBuiltIn) addGetters(namespace, members);
      else copyExports(namespace, members, isBuild);
      for (const reexporter of reexporters) addGetters(reexporter, namespace);
    };
    const module = { namespace, evaluation: new ModuleEvaluation(run, false), reexported: [], reexporters };
    linked.set(file, module);
    return module;
  }
}
