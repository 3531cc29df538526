import { assert, present } from '../../../common/base/assert.js';
import type { BackendClock } from '../pglite/backend-clock.js';

/** PostgreSQL's `LOCKTAG` of the lock that the backend waits for, and the requested mode. */
export interface LockTag {
  /** `LockTagType`; see {@link lockKinds}. */
  readonly kind: number;
  /** The meaning of the fields depends on `kind`. For a transaction lock, the first is the transaction id. */
  readonly fields: readonly [number, number, number, number];
  /** `LOCKMODE`, from 1 (AccessShareLock) to 8 (AccessExclusiveLock). */
  readonly mode: number;
}

/** The values of `LockTagType` that this folder handles. */
export const lockKinds = { relation: 0, transaction: 5, advisory: 10 } as const;

type Imports = Record<string, Record<string, unknown>>;
type ServerExports = Readonly<Record<string, unknown>>;

/** An instance of PostgreSQL's WebAssembly module. `memory.buffer` is replaced whenever the memory grows. */
interface ServerInstance {
  exports: ServerExports;
  module: unknown;
  readonly memory: { readonly buffer: ArrayBuffer };
}

/** Declared here because TypeScript has these types only in its DOM library, which nothing else needs. */
declare const WebAssembly: {
  instantiate(source: unknown, imports?: Imports): Promise<unknown>;
  readonly Instance: new (...never: never[]) => { readonly exports: ServerExports };
  readonly Global: new (...never: never[]) => { readonly value: unknown };
  readonly Memory: new (...never: never[]) => { readonly buffer: ArrayBuffer };
};

/** How much of `PGPROC` is searched for the `waitLock` pointer. */
const procScanBytes = 400;
const tagBytes = 16;
const lowestPointer = 1024;
/** The distance from `PGPROC.waitLock` to `PGPROC.waitLockMode`; `waitProcLock` is between them. */
const waitLockModeOffset = 8;
/** `TransamVariablesData.nextXid` follows `nextOid` and `oidCount`. */
const nextXidOffset = 8;
/** `XACT_REPEATABLE_READ`; only SERIALIZABLE is higher. */
const repeatableRead = 2;

/** The advisory lock that the self-test waits for. */
const selfTestKey = 1_234_567_891;

/**
 * Detects that PGlite's backend is about to wait for a lock, and cancels the statement. Otherwise it would spin
 * forever: there is no other backend to release the lock, and no timer fires.
 *
 * PostgreSQL sets `PGPROC.waitLock` and then calls `ProcSleep` inside a PG_TRY, which compiles to a call of the import
 * `invoke_ii`. A wrapper around that import therefore sees each wait just before it starts. It sets the cancel flags,
 * and PostgreSQL fails the statement with 57014.
 */
export class LockWaitDetector {
  /** The instance that called the import last; earlier ones only ran `initdb`. */
  #instance: ServerInstance | null = null;
  #view: DataView<ArrayBuffer> | null = null;
  /** Caches the addresses of exported variables, which are fixed for an instance. */
  readonly #addresses = new Map<string, number>();
  #offset: number | null;
  #isWatching = false;
  #wait: LockTag | null = null;

  private constructor(offset: number | null) {
    this.#offset = offset;
  }

  /**
   * Calls `start`, which must instantiate PostgreSQL's module, and wraps the module's imports, including the clock
   * imports. `offset` comes from an earlier {@link selfTest} of the same PGlite build; pass null if it is unknown.
   */
  static async install<T>(
    start: () => Promise<T>,
    offset: number | null,
    clock: BackendClock,
  ): Promise<[T, LockWaitDetector]> {
    const detector = new LockWaitDetector(offset);
    const { instantiate } = WebAssembly;
    WebAssembly.instantiate = async (source, imports) => {
      const wrapped = detector.#wrapInvoke(imports?.env);
      if (wrapped && imports?.env) clock.wrapImports(imports.env, wrapped.memory);
      const result = await instantiate.call(WebAssembly, source, imports);
      const { instance, module } =
        result instanceof WebAssembly.Instance ? { instance: result, module: source } : Object(result);
      if (wrapped && instance instanceof WebAssembly.Instance)
        Object.assign(wrapped, { exports: instance.exports, module });
      return result;
    };
    try {
      return [await start(), detector];
    } finally {
      WebAssembly.instantiate = instantiate;
    }
  }

  /** PostgreSQL's compiled module, which another thread can instantiate too. */
  get module(): unknown {
    return this.#instance?.module ?? null;
  }

  /** The offset of `waitLock` in `PGPROC`; null until it is known. */
  get offset(): number | null {
    return this.#offset;
  }

  /** The next transaction id that PostgreSQL will assign. */
  nextXid(): number {
    return this.#uint32(this.#uint32(this.#address('TransamVariables')) + nextXidOffset);
  }

  /** Whether the open transaction is REPEATABLE READ or SERIALIZABLE. */
  keepsSnapshot(): boolean {
    return this.#uint32(this.#address('XactIsoLevel')) >= repeatableRead;
  }

  /** Runs `statement` and cancels it if it has to wait. `wait` is the lock that it needed, or null. */
  cancelOnWait<T>(statement: () => T): { readonly reply: T; readonly wait: LockTag | null } {
    this.#wait = null;
    this.#isWatching = this.#offset !== null;
    try {
      return { reply: statement(), wait: this.#wait };
    } finally {
      this.#isWatching = false;
    }
  }

  /**
   * Provokes a wait and returns whether it was detected. Finds {@link offset} if that is unknown. `run` executes SQL.
   * Needs an idle backend and a free slot for a prepared transaction.
   */
  selfTest(run: (text: string) => void): boolean {
    if (!this.#hasRequiredExports()) return false;
    const lock = `SELECT pg_advisory_xact_lock(${selfTestKey})`;
    run(`BEGIN; ${lock}`);
    run("PREPARE TRANSACTION 'inbox_sim_tried'");
    this.#wait = null;
    this.#isWatching = true;
    run(lock);
    this.#isWatching = false;
    run("ROLLBACK PREPARED 'inbox_sim_tried'");
    const { kind, fields } = (this.#wait as LockTag | null) ?? { kind: 0, fields: [] };
    return kind === lockKinds.advisory && fields[2] === selfTestKey;
  }

  #hasRequiredExports(): boolean {
    const names = ['MyProc', 'MyLatch', 'QueryCancelPending', 'InterruptPending', 'TransamVariables', 'XactIsoLevel'];
    return names.every((name) => this.#instance?.exports[name] instanceof WebAssembly.Global);
  }

  /** Wraps `invoke_ii` before a module is instantiated. Returns null if the module is not PostgreSQL. */
  #wrapInvoke(env: Imports[string] | undefined): ServerInstance | null {
    const invoke = env?.invoke_ii;
    if (!env || typeof invoke !== 'function' || !(env.memory instanceof WebAssembly.Memory)) return null;
    const instance: ServerInstance = { exports: {}, module: null, memory: env.memory };
    env.invoke_ii = (index: number, argument: number): unknown => {
      if (this.#instance !== instance) this.#addresses.clear();
      this.#instance = instance;
      if (this.#isWatching && this.#wait === null) this.#cancelIfWaiting();
      return invoke(index, argument);
    };
    return instance;
  }

  #cancelIfWaiting(): void {
    this.#offset ??= this.#findWaitLockOffset(selfTestKey);
    if (this.#offset === null) return;
    const at = this.#uint32(this.#address('MyProc')) + this.#offset;
    const lock = this.#uint32(at);
    if (lock === 0) return;
    this.#wait = this.#tagAt(lock, at);
    // With the latch set, the sleep returns at once, and the interrupt check after it finds the cancel request.
    this.#setFlag(this.#address('QueryCancelPending'));
    this.#setFlag(this.#address('InterruptPending'));
    this.#setFlag(this.#uint32(this.#address('MyLatch')));
  }

  /** Searches `PGPROC` for a pointer to the advisory lock `key`. */
  #findWaitLockOffset(key: number): number | null {
    const proc = this.#uint32(this.#address('MyProc'));
    for (let offset = 0; offset < procScanBytes; offset += 4) {
      const pointer = this.#uint32(proc + offset);
      if (pointer < lowestPointer || pointer + tagBytes > this.#memory().byteLength) continue;
      const { kind, fields } = this.#tagAt(pointer, proc + offset);
      if (kind === lockKinds.advisory && fields[2] === key) return offset;
    }
    return null;
  }

  #tagAt(lock: number, pointer: number): LockTag {
    const view = this.#memory();
    const [first, second, third] = [0, 4, 8].map((offset) => view.getUint32(lock + offset, true));
    return {
      kind: view.getUint8(lock + 14),
      fields: [first ?? 0, second ?? 0, third ?? 0, view.getUint16(lock + 12, true)],
      mode: this.#uint32(pointer + waitLockModeOffset),
    };
  }

  #address(name: string): number {
    const cached = this.#addresses.get(name);
    if (cached !== undefined) return cached;
    const found = this.#instance?.exports[name];
    assert(found instanceof WebAssembly.Global, `PostgreSQL exports no ${name}`);
    const address = Number(found.value);
    this.#addresses.set(name, address);
    return address;
  }

  #uint32(at: number): number {
    return this.#memory().getUint32(at, true);
  }

  #setFlag(at: number): void {
    this.#memory().setInt32(at, 1, true);
  }

  #memory(): DataView<ArrayBuffer> {
    const { buffer } = present(this.#instance, 'PostgreSQL').memory;
    const view = this.#view?.buffer === buffer ? this.#view : new DataView(buffer);
    this.#view = view;
    return view;
  }
}
