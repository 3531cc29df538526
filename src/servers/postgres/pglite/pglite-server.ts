import { platform } from '#platform';
import { assert, assertDefined, Bug } from '../../../common/base/assert.ts';
import type { Host } from '../../../common/base/host.ts';
import { limits as defaultLimits } from '../../../common/base/limits.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Thread } from '../../../common/platform/platform.ts';
import {
  type Database,
  type DatabaseServer,
  type DriverSession,
  EngineBroken,
  type InspectedSession,
  type Inspection,
  type Replica,
  type SavedState,
  type Session,
  type SessionScope,
  type TableRows,
} from '../database.ts';
import { DescriptionCache } from '../describe/description-cache.ts';
import { DriverSql } from '../driver/driver-sql.ts';
import { type EngineLimits, Watchdog } from '../watchdog.ts';
import type { CreatedSchemas } from './instance.ts';
import { PgliteSession, type SendRequest } from './pglite-session.ts';
import {
  deserializeError,
  type WorkerArguments,
  type WorkerCall,
  type WorkerMethod,
  type WorkerReply,
  type WorkerRequest,
  type WorkerStart,
  type WorkerStarted,
  type WorkerValue,
} from './worker-messages.ts';

export interface PgliteOptions {
  /** Replaces the worker's module, for tests. */
  readonly worker?: URL;
  /** Set to false to run `initdb` even if there is an archive. */
  readonly useArchive?: boolean;
  /** Enables the time and memory limits; without it only the size of a reply is limited. */
  readonly host?: Host;
  /** Overrides of `limits.engine`. */
  readonly limits?: Partial<EngineLimits>;
  /** Called when the thread ends before the server is closed. */
  readonly onFailure?: (error: Error) => void;
}

const startupReplyId = 0;

/**
 * The main thread's client for PGlite, which runs in a worker thread. If PostgreSQL breaks or exceeds a time or memory
 * limit, the thread is terminated: nothing else stops a runaway statement or frees its memory. Pending and later
 * requests then reject until a reset starts a new thread. The thread keeps the process alive only while it starts or a
 * request is pending.
 */
export class PgliteServer implements DatabaseServer {
  readonly #file: URL;
  readonly #pending = new Map<number, { resolve: (value: unknown) => void; reject: (error: Error) => void }>();
  readonly #watchdog: Watchdog | null;
  readonly #onFailure: PgliteOptions['onFailure'];
  /** The sessions of the current scenario, by id. */
  readonly #sessions = new Map<number, Session>();
  readonly #descriptions = new DescriptionCache((database, statement) =>
    this.#request('describe', database, statement),
  );
  #startOptions: { readonly useArchive: boolean; readonly limits: EngineLimits };
  #overrides: Partial<EngineLimits>;
  #defaults: EngineLimits = defaultLimits.engine;
  #worker: Thread;
  #started: Promise<WorkerStarted>;
  /** The calls that go with the next request. */
  readonly #preparations: WorkerCall[] = [];
  #savedByThread = new WeakSet<SavedState>();
  #lastRequestId = 0;
  #lastSessionId = 0;
  /** Why the thread ended; null while it runs. */
  #endReason: Error | null = null;
  #isClosed = false;
  /** Set when the memory limit is lowered: the thread may already exceed it, and frees memory only by ending. */
  #mayBeTooLarge = false;

  /** Starts PostgreSQL in the background; the first request waits for it. */
  constructor({ worker, useArchive = true, host, limits: overrides = {}, onFailure }: PgliteOptions = {}) {
    const limits: EngineLimits = { ...defaultLimits.engine, ...overrides };
    this.#file = worker ?? new URL('./worker.ts', import.meta.url);
    this.#startOptions = { useArchive, limits };
    this.#overrides = overrides;
    this.#onFailure = onFailure;
    this.#watchdog = host ? new Watchdog(host, limits, (error) => this.abort(error)) : null;
    this.#worker = this.#startWorker();
    this.#started = this.#waitForStart();
  }

  /** False if the thread had to run `initdb`. */
  async startedFromArchive(): Promise<boolean> {
    return (await this.#started).fromArchive;
  }

  async createDatabase(name: string, definition: string, isOnly = false): Promise<Database> {
    const created = await this.#request('createDatabase', name, definition, isOnly);
    return this.#database(name, created, { isStandby: false, definition });
  }

  async createReplica(name: string, primary: string): Promise<Replica> {
    const created = await this.#request('createReplica', name, primary);
    return {
      ...this.#database(name, created, { isStandby: true }),
      replay: (count) => this.#request('replay', name, count),
    };
  }

  #database(
    name: string,
    { initial, realNames, writtenPath }: CreatedSchemas,
    { isStandby, definition }: { isStandby: boolean; definition?: string },
  ): Database {
    return {
      name,
      initial,
      describe: this.#descriptions.describerFor(name, realNames, definition),
      session: (session, scope) => this.#openSession(name, session, isStandby, null, scope),
      driverSession: (session) =>
        this.#openSession(name, session, isStandby, new DriverSql(realNames, writtenPath, initial)),
      tables: (): Promise<readonly TableRows[]> => this.#request('tables', name),
    };
  }

  setClock(now: Instant): void {
    this.#prepare('setClock', now);
  }

  allowWaits(isAllowed: boolean): void {
    this.#prepare('allowWaits', isAllowed);
  }

  relocateTransactionIds(): void {
    this.#request('relocateTransactionIds').catch(() => {});
  }

  /** Applies to later requests. Omitted limits are reset to their defaults. */
  setLimits(overrides: Partial<EngineLimits>): void {
    const previousLimits = this.#startOptions.limits;
    const limits = { ...this.#defaults, ...overrides };
    this.#overrides = overrides;
    this.#mayBeTooLarge ||= limits.residentBytes < previousLimits.residentBytes;
    this.#startOptions = { ...this.#startOptions, limits };
    this.#watchdog?.setLimits(limits);
    this.#request('setLimits', limits).catch(() => {});
  }

  setDefaultScenarioLimit(scenarioMilliseconds: number): void {
    this.#defaults = { ...defaultLimits.engine, scenarioMilliseconds };
    this.setLimits(this.#overrides);
  }

  checkMemory(): void {
    const error = this.#watchdog?.findMemoryError();
    if (!error) return;
    this.abort(error);
    throw error;
  }

  allowSpareMemory(isAllowed: boolean): void {
    if (this.#watchdog) this.#watchdog.spareBytes = isAllowed ? defaultLimits.explore.spareBytes : 0;
  }

  async inspect(requests: readonly InspectedSession[]): Promise<Inspection> {
    const requestsWithIds = requests.map(({ session, asksForState }) => {
      assert(session instanceof PgliteSession, `${session.name} belongs to another server`);
      return { session: session.id, asksForState };
    });
    const { serializable, ...facts } = await this.#request('inspect', requestsWithIds);
    if (!serializable) return { ...facts, serializable };
    const transactions = serializable.transactions.map(({ id, session }) => ({
      id,
      session: session === null ? null : this.#sessionOf(session),
    }));
    return { ...facts, serializable: { ...serializable, transactions } };
  }

  readSequences(): Promise<SavedState['sequences']> {
    return this.#request('readSequences');
  }

  async save(): Promise<SavedState> {
    const state = await this.#request('save');
    this.#savedByThread.add(state);
    return state;
  }

  restore(state: SavedState): Promise<void> {
    // A new thread counts its versions from 1 again.
    return this.#request('restore', this.#savedByThread.has(state) ? state : { ...state, versions: {} });
  }

  async reset(): Promise<void> {
    if (this.#endReason || this.#mayBeTooLarge) await this.#restart();
    if (this.#watchdog?.shouldReleaseMemory) await this.#watchdog.releaseMemory();
    this.#sessions.clear();
    this.#watchdog?.beginScenario();
    const isClean = await this.#request('reset');
    if (!isClean) await this.#restart();
  }

  /** Replaces the thread, unless the server is closed. */
  async #restart(): Promise<void> {
    // The old thread's memory must be freed before the watchdog measures again.
    await this.#worker.terminate();
    if (this.#isClosed) return;
    this.#endReason = null;
    this.#mayBeTooLarge = false;
    this.#savedByThread = new WeakSet();
    this.#worker = this.#startWorker();
    this.#started = this.#waitForStart();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#markEnded(new Bug('the database server is closed'));
    await this.#worker.terminate();
  }

  #startWorker(): Thread {
    // A thread that has been replaced may still send events.
    const ifCurrent = (handle: () => void) => {
      if (worker === this.#worker) handle();
    };
    const worker = platform.startThread(this.#file, this.#startOptions satisfies WorkerStart, {
      onMessage: (reply) => ifCurrent(() => this.#handleReply(reply as WorkerReply)),
      onError: (error) => ifCurrent(() => this.#markEnded(new EngineBroken(error.message, { cause: error }))),
      onExit: () => ifCurrent(() => this.#markEnded(new EngineBroken('the database thread exited'))),
    });
    return worker;
  }

  #waitForStart(): Promise<WorkerStarted> {
    const started = this.#awaitReply(startupReplyId) as Promise<WorkerStarted>;
    // Requests report a failed start too, so this promise must not cause an unhandled rejection.
    started.catch(() => {});
    return started;
  }

  /** The main thread assigns the id, so the session's requests need not wait for a reply and stay in order. */
  #openSession(
    database: string,
    name: string,
    isStandby: boolean,
    driver: DriverSql | null,
    scope?: SessionScope,
  ): DriverSession {
    const id = ++this.#lastSessionId;
    this.#prepare('openSession', id, database, name, driver !== null, scope);
    const session = new PgliteSession(name, id, this.#request, this.#sessionOf, isStandby, driver);
    this.#sessions.set(id, session);
    return session;
  }

  readonly #sessionOf = (id: number): Session => assertDefined(this.#sessions.get(id), 'session');

  #prepare<M extends WorkerMethod>(method: M, ...args: WorkerArguments<M>): void {
    // Only the last of several values in a row has an effect.
    if (method !== 'openSession' && this.#preparations.at(-1)?.method === method) this.#preparations.pop();
    this.#preparations.push({ method, args });
  }

  readonly #request: SendRequest = (method, ...args) => {
    const id = ++this.#lastRequestId;
    const isFirst = this.#pending.size === 0;
    const reply = this.#awaitReply(id);
    const preparations = this.#preparations.splice(0);
    if (!this.#endReason) {
      this.#worker.post({ id, method, args, preparations } satisfies WorkerRequest);
      if (isFirst) this.#watchdog?.beginStatement();
    }
    // Messages between threads are untyped; the method determines the type of the reply.
    return reply as Promise<WorkerValue<typeof method>>;
  };

  #awaitReply(id: number): Promise<unknown> {
    if (this.#endReason) return Promise.reject(this.#endReason);
    this.#worker.keepAlive(true);
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  #handleReply(reply: WorkerReply): void {
    // Ignore a late reply. Going idle here could let the process exit while a caller awaits the termination.
    if (this.#endReason) return;
    const pending = this.#pending.get(reply.id);
    this.#pending.delete(reply.id);
    // The next queued request begins now, so startup does not count as statement time.
    if (this.#pending.size > 0) this.#watchdog?.beginStatement();
    else this.#becomeIdle();
    if (reply.kind === 'done') {
      pending?.resolve(reply.value);
      return;
    }
    const error = deserializeError(reply.failure);
    pending?.reject(error);
    if (error instanceof EngineBroken) this.abort(error);
  }

  /** Rejects the pending requests and terminates the thread, even in the middle of a statement. */
  abort(error: Error): void {
    this.#markEnded(error);
    void this.#worker.terminate();
  }

  #markEnded(error: Error): void {
    if (!this.#endReason && !this.#isClosed) this.#onFailure?.(error);
    this.#endReason ??= error;
    for (const { reject } of this.#pending.values()) reject(this.#endReason);
    this.#pending.clear();
    this.#becomeIdle();
  }

  #becomeIdle(): void {
    this.#watchdog?.pause();
    this.#worker.keepAlive(false);
  }
}
