import { type Extension, PGlite } from '@electric-sql/pglite';
import { platform } from '#platform';
import { assertDefined } from '../../../common/base/assert.ts';
import { AddressSpace } from './address-space.ts';
import { redirectHooks } from './binary-patch.ts';
import { Memory, type WasmExports } from './memory.ts';

export type Imports = Record<string, (...args: number[]) => number>;

/** Declared here because TypeScript has these types only in its DOM library, which nothing else needs. */
declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<object>;
  instantiate(module: object, imports: object): Promise<{ readonly exports: WasmExports }>;
};

/** The part of Emscripten's runtime that this module uses. */
export interface Runtime {
  readonly FS: {
    /** The open files, by descriptor. */
    streams: unknown[];
    mkdirTree(path: string, mode: number): void;
    writeFile(path: string, data: Uint8Array, options: { readonly canOwn: boolean }): void;
  };
  callMain(args: string[]): number;
  /** Returns a C function pointer. `signature` has one letter for the result, and one for each parameter. */
  addFunction(callback: (...args: number[]) => unknown, signature: string): number;
}

export interface LoadedPglite {
  readonly runtime: Runtime;
  readonly space: AddressSpace;
  /** PGlite's arguments for `main()`. */
  readonly startArguments: readonly string[];
  /** The last line of the server's log. */
  lastLogLine(): string;
}

/** Compiles PostgreSQL with its hooks. The result can be passed to another thread. */
export function compilePostgres(): Promise<object> {
  const wasm = platform.pgliteWasm();
  redirectHooks(wasm);
  return WebAssembly.compile(wasm);
}

/** Instantiates `module` without starting PostgreSQL. `wrapImports` may replace the functions that it imports. */
export function loadPglite(module: object, wrapImports: (imports: Imports) => void): Promise<LoadedPglite> {
  return new Promise((resolve, reject) => {
    let space: AddressSpace | null = null;
    const instantiateWasm = (imports: { env: Imports }, done: (instance: object, module: object) => void) => {
      instantiate(module, imports, wrapImports)
        .then((instance) => {
          space = instance.space;
          done(instance, module);
        })
        .catch(reject);
    };
    const loader: Extension = {
      name: 'backends',
      setup: async (_pglite, options) => ({ emscriptenOpts: { ...options, instantiateWasm } }),
    };
    let logLine = '';
    const onStderr = (line: string) => {
      if (!line.startsWith('Aborted(')) logLine = line;
      return false;
    };
    // With both modules given, PGlite downloads neither. It does not run initdb here.
    const modules = { pgliteWasmModule: module, initdbWasmModule: module };
    PGlite.create({ ...modules, noInitDb: true, extensions: { loader }, onStderr })
      .then((pglite) =>
        resolve({
          runtime: pglite.Module as unknown as Runtime,
          space: assertDefined(space, 'instance'),
          startArguments: PGlite.defaultStartParams,
          lastLogLine: () => logLine,
        }),
      )
      .catch(reject);
  });
}

async function instantiate(
  module: object,
  imports: { readonly env: Imports },
  wrapImports: (imports: Imports) => void,
): Promise<{ readonly exports: WasmExports; readonly space: AddressSpace }> {
  const { env } = imports;
  const open = assertDefined(env._dlopen_js, 'dlopen');
  const findSymbol = assertDefined(env._dlsym_js, 'dlsym');
  let isLoadingLibrary = false;
  env._dlopen_js = (handle) => {
    isLoadingLibrary = true;
    const result = space.loadLibrary(() => open(handle));
    isLoadingLibrary = false;
    return result;
  };
  env._dlsym_js = (handle, ...rest) => {
    // A handle is an address, at which another backend may have opened another library since.
    open(handle);
    return findSymbol(handle, ...rest);
  };
  wrapImports(env);
  const instance = await WebAssembly.instantiate(module, imports);
  const memory = new Memory(env.memory as unknown as Memory['wasmMemory'], instance.exports);
  const space = new AddressSpace(memory);
  // Emscripten's loader takes a library's data from `calloc`. It links libraries against the enumerable exports and
  // the imports, so only the loader gets this replacement.
  env.calloc = instance.exports.calloc as Imports[string];
  const calloc = (size: number, count: number) =>
    isLoadingLibrary ? space.allocateLibraryData(size * count) : memory.call('calloc', size, count);
  const exports = Object.defineProperty({ ...instance.exports }, 'calloc', { value: calloc, enumerable: false });
  return { exports, space };
}
