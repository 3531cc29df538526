import type { Host } from '../base/host.ts';

/**
 * Everything that code outside `src/cli` needs from the JavaScript runtime. That code imports `platform` from
 * `#platform`, which `imports` in package.json maps to the Node implementation. The bundles for a browser map it to
 * `src/page/playground/worker/platform.ts`.
 */
export interface Platform {
  readonly host: Host;
  readonly files: Files;
  /** Whether printed commands are for cmd and PowerShell. Stored output must not depend on it. */
  isWindows(): boolean;
  /** The width in terminal columns, by the Unicode tables. */
  stringWidth(text: string): number;
  /** Call it before {@link stringWidth} where `require()` may not load an ES module, as in Jest. */
  preloadStringWidth(): Promise<void>;
  /** Runs the module `file` in a new worker thread, which gets `data` from {@link parentThread}. */
  startThread(file: URL, data: unknown, listener: ThreadListener): Thread;
  /** Call this only in a worker thread. */
  parentThread(): Promise<ParentThread>;
  /** Returns the WebAssembly module of an earlier thread if possible, or calls `compile`. Call it once in a worker thread. */
  reuseWasm(compile: () => Promise<object>): Promise<object>;
  /** The version of the installed PGlite package. */
  pgliteVersion(): string;
  /** A copy of PGlite's `pglite.wasm`, which the caller may change. */
  pgliteWasm(): Uint8Array;
  /** The uncompressed tar of an extension archive in the PGlite package, such as `citext`. */
  pgliteBundle(name: string): Uint8Array;
  /** SHA-256 of `text` (UTF-8), in lower-case hexadecimal. */
  sha256(text: string): string;
  /** Compresses `text` with raw DEFLATE and encodes the result as base64url. */
  deflate(text: string): string;
  /** Reverses {@link deflate}. Throws if the input is damaged or expands to more than `maxBytes`. */
  inflate(deflated: string, maxBytes: number): string;
  /** The value of an environment variable. */
  getEnv(name: string): string | undefined;
  concatBytes(chunks: readonly Uint8Array[]): Uint8Array;
}

/** Read-only file access. Errors carry a POSIX `code`, such as `ENOENT`. */
export interface Files {
  /** The path of a file of this package, such as `scenarios/duplicate-900.yaml`. */
  packagePath(name: string): string;
  urlToPath(url: URL): string;
  /**
   * Resolves `name` relative to the directory of `file`. Returns null if `name` is absolute or leaves the project,
   * including through a symlink. Always returns null if `file` is empty, which means that the text did not come from a
   * file.
   */
  resolveBeside(file: string, name: string): string | null;
  /** Resolves `name` against `folder` to an absolute path. Symlinks are resolved if the path exists. */
  resolve(folder: string, name: string): string;
  /** The names in a folder, in any order. */
  list(path: string): string[];
  exists(path: string): boolean;
  stat(path: string): { readonly kind: 'file' | 'folder' | 'other'; readonly bytes: number };
  read(path: string): Uint8Array<ArrayBuffer>;
}

export interface Thread {
  post(message: unknown): void;
  /** Sets whether the thread keeps the process from exiting. */
  keepAlive(keep: boolean): void;
  /** Stops the thread, even in an endless loop, and resolves when it has stopped. */
  terminate(): Promise<unknown>;
}

export interface ThreadListener {
  onMessage(message: unknown): void;
  onError(error: Error): void;
  onExit(): void;
}

/** A worker's channel to the thread that started it. */
export interface ParentThread {
  readonly data: unknown;
  post(message: unknown): void;
  /** The listener also gets the messages that arrived before this call, in order. */
  onMessage(listener: (message: unknown) => void): void;
}
