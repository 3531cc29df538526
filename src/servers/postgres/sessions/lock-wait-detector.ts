import { present } from '../../../common/base/assert.js';
import type { BackendClock } from '../pglite/backend-clock.js';
import { BackendMemory } from '../pglite/backend-memory.js';
import { type LockTag, lockKinds, readHeldLocks, readLockTag } from './backend-locks.js';
import { nestingLevel } from './subtransactions.js';

/** The lock that the backend was about to wait for, and its state at that moment. */
export interface AwaitedLock extends LockTag {
  readonly held: readonly LockTag[];
  readonly nestingLevel: number;
}

type Imports = Record<string, Record<string, unknown>>;
type ServerExports = Readonly<Record<string, unknown>>;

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
  #instance: BackendMemory | null = null;
  #offset: number | null;
  #isWatching = false;
  #wait: AwaitedLock | null = null;
  #onWait: (() => void) | undefined;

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

  get memory(): BackendMemory {
    return present(this.#instance, 'PostgreSQL');
  }

  /** The offset of `waitLock` in `PGPROC`; null until it is known. */
  get offset(): number | null {
    return this.#offset;
  }

  /** The next transaction id that PostgreSQL will assign. */
  nextXid(): number {
    return this.memory.read(this.memory.variable('TransamVariables') + nextXidOffset);
  }

  /** Whether the open transaction is REPEATABLE READ or SERIALIZABLE. */
  keepsSnapshot(): boolean {
    return this.memory.variable('XactIsoLevel') >= repeatableRead;
  }

  /**
   * Runs `statement` and cancels it if it has to wait. `wait` is the lock that it needed, or null. `onWait` is called
   * just before the cancellation, and cannot run SQL.
   */
  cancelOnWait<T>(statement: () => T, onWait?: () => void): { readonly reply: T; readonly wait: AwaitedLock | null } {
    this.#onWait = onWait;
    this.#wait = null;
    this.#isWatching = this.#offset !== null;
    try {
      return { reply: statement(), wait: this.#wait };
    } finally {
      this.#isWatching = false;
      this.#onWait = undefined;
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
  #wrapInvoke(env: Imports[string] | undefined): BackendMemory | null {
    const invoke = env?.invoke_ii;
    if (!env || typeof invoke !== 'function' || !(env.memory instanceof WebAssembly.Memory)) return null;
    const instance = new BackendMemory(env.memory);
    env.invoke_ii = (index: number, argument: number): unknown => {
      this.#instance = instance;
      if (this.#isWatching && this.#wait === null) this.#cancelIfWaiting();
      return invoke(index, argument);
    };
    return instance;
  }

  #cancelIfWaiting(): void {
    this.#offset ??= this.#findWaitLockOffset(selfTestKey);
    if (this.#offset === null) return;
    const at = this.memory.variable('MyProc') + this.#offset;
    const lock = this.memory.read(at);
    if (lock === 0) return;
    const tag = readLockTag(this.memory, lock, this.memory.read(at + waitLockModeOffset));
    this.#wait = { ...tag, held: readHeldLocks(this.memory), nestingLevel: nestingLevel(this.memory) };
    this.#onWait?.();
    // With the latch set, the sleep returns at once, and the interrupt check after it finds the cancel request.
    this.memory.write(this.memory.address('QueryCancelPending'), 1);
    this.memory.write(this.memory.address('InterruptPending'), 1);
    this.memory.write(this.memory.variable('MyLatch'), 1);
  }

  /** Searches `PGPROC` for a pointer to the advisory lock `key`. */
  #findWaitLockOffset(key: number): number | null {
    const proc = this.memory.variable('MyProc');
    for (let offset = 0; offset < procScanBytes; offset += 4) {
      const pointer = this.memory.read(proc + offset);
      if (pointer < lowestPointer || pointer + tagBytes > this.memory.view.byteLength) continue;
      const { kind, fields } = readLockTag(this.memory, pointer, 0);
      if (kind === lockKinds.advisory && fields[2] === key) return offset;
    }
    return null;
  }
}
