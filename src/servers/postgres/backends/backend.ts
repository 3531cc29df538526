import { platform } from '#platform';
import { assert, assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import { EngineBroken } from '../database.ts';
import { type BackendFacts, idleFacts, readFacts } from './backend-facts.ts';
import { offsets } from './c-definitions.ts';
import type { Kernel } from './kernel.ts';
import { pgliteBuild } from './pglite-build.ts';
import type { BackendClient, Process, Request, WaitError } from './process.ts';
import { Recording } from './recording.ts';
import { deliverSignal, signals } from './signals.ts';
import { Sleep } from './wait-latch.ts';

/** PGlite calls `exit()` with this status in place of the jump to the error handler of the main loop. */
const errorStatus = 100;
const fatalStatus = 1;

/**
 * PGlite runs the top of the main loop only with the next message. This Flush message makes it do so at once, so an
 * idle backend gives up its catalog snapshot.
 */
const flushMessage = Uint8Array.of('H'.charCodeAt(0), 0, 0, 0, 4);

/** One PostgreSQL backend. It runs only inside `send`, `resume` and `terminate`. */
export class Backend {
  readonly #kernel: Kernel;
  readonly #process: Process;
  /** The address of its row of `pg_stat_activity`. */
  readonly #activityRow: number;
  readonly #initialSettingCount: number;
  #facts: BackendFacts = idleFacts;
  /** Set it before `send` or `resume` if a timeout of another backend could end a deadlock first. */
  skipsDeadlockCheck = false;

  /** `process` must be current. Use `Cluster.fork()` to create a backend. */
  constructor(kernel: Kernel, process: Process) {
    this.#kernel = kernel;
    this.#process = process;
    this.#activityRow = kernel.memory.get('MyBEEntry');
    this.#initialSettingCount = readFacts(kernel.memory).settingCount;
  }

  get pid(): number {
    return this.#process.pid;
  }

  get hasExited(): boolean {
    return this.#process.state === 'exited';
  }

  get isWaiting(): boolean {
    return this.#process.request !== null;
  }

  get wait(): Request['wait'] {
    return this.#process.request?.wait ?? null;
  }

  /** Whether it waits after a savepoint, or in a block whose EXCEPTION clause could catch an error. */
  get waitsInSubtransaction(): boolean {
    return this.#process.request?.wait?.isInSubtransaction ?? false;
  }

  /** Whether it waits, and another backend has set its latch or sent it a signal. */
  get canResume(): boolean {
    const { request, signals: pendingSignals } = this.#process;
    if (!request?.wait) return false;
    return pendingSignals.length > 0 || this.#kernel.memory.read(request.wait.latch) !== 0;
  }

  get hasSignals(): boolean {
    return this.#process.signals.length > 0;
  }

  /** Whether another backend might have to wait for this one. */
  get holdsLocks(): boolean {
    return this.#facts.isInTransaction || this.#facts.ownsLockTableEntries || this.isWaiting;
  }

  /** Its state after the last finished request. */
  get facts(): BackendFacts {
    return this.#facts;
  }

  /** Whether a SET or a library has defined a custom setting. Nothing removes one from a backend. */
  get hasCustomSettings(): boolean {
    return this.#facts.settingCount > this.#initialSettingCount;
  }

  /** The size of its private memory when that was last saved. */
  get imageBytes(): number {
    return this.#process.image.byteLength;
  }

  /** Sets the wall clock that it reads. Null selects the real clock. */
  setClock(now: Instant | null): void {
    this.#process.now = now;
  }

  /** Hides it from `pg_stat_activity`, or shows it again. */
  setVisible(isVisible: boolean): void {
    this.#kernel.memory.write(this.#activityRow + offsets.PgBackendStatus.st_procpid, isVisible ? this.pid : 0);
  }

  /** Reads a setting without a query. Null if it is undefined. */
  readSetting(name: string): string | null {
    return this.#runWhileIdle(({ memory }) => {
      const missingOk = 1;
      const restrictPrivileged = 0;
      const value = memory.call('GetConfigOption', name, missingOk, restrictPrivileged);
      return value === 0 ? null : memory.readString(value);
    });
  }

  /** Commits an empty transaction that has an id. The backend must not be in a transaction. */
  useTransactionId(): void {
    this.#runWhileIdle(({ memory }) => {
      this.#process.isDirty = true;
      memory.call('StartTransactionCommand');
      memory.call('GetTopFullTransactionId');
      memory.call('CommitTransactionCommand');
    });
  }

  /** Empties its catalog caches. The backend must not be in a transaction. */
  discardCaches(): void {
    this.#runWhileIdle(({ memory }) => {
      this.#process.isDirty = true;
      memory.callPointer(pgliteBuild.invalidateCachesPointer);
    });
  }

  /**
   * Runs complete protocol messages until they are done, or the backend waits. `mayWait` takes a checkpoint; without
   * it, a wait is an {@link EngineBroken}.
   */
  send(messages: Uint8Array, client: BackendClient, mayWait: boolean): void {
    const kernel = this.#kernel;
    this.#runWhileIdle(() => {
      if (mayWait) kernel.saveCurrent();
      const pendingSignals = this.#process.signals.splice(0);
      this.#process.request = {
        input: platform.concatBytes([messages, flushMessage]),
        signals: pendingSignals,
        client,
        skipsDeadlockCheck: this.skipsDeadlockCheck,
        recording: mayWait ? new Recording(kernel.memory) : null,
        sharedAtStart: mayWait ? kernel.saveShared() : null,
        wakeUps: [],
        wakeUpsPassed: 0,
        wait: null,
      };
      this.#run(this.#process.request);
    });
  }

  /** Lets the backend handle its signals and flush its output, which is discarded. */
  runWithoutInput(): void {
    const mayWait = false;
    this.send(new Uint8Array(0), { onData: () => {} }, mayWait);
  }

  /** Continues a waiting request, which may wait again. With `error`, PostgreSQL raises that at the wait. */
  resume(error: WaitError | null = null): void {
    const kernel = this.#kernel;
    const request = assertDefined(this.#process.request, 'waiting request');
    kernel.guard(() => {
      const pendingSignals = this.#process.signals.splice(0);
      const { skipsDeadlockCheck } = this;
      request.wakeUps.push({
        shared: kernel.saveShared(),
        isReduced: false,
        signals: pendingSignals,
        error,
        skipsDeadlockCheck,
      });
      request.wakeUpsPassed = 0;
      request.wait = null;
      request.recording?.rewind();
      kernel.switchTo(this.#process);
      assertDefined(request.sharedAtStart, 'checkpoint').load(kernel.memory);
      this.#run(request);
    });
  }

  /** The backend handles the signal at the next `send` or `resume`. */
  signal(signal: keyof typeof signals): void {
    this.#process.signals.push(signals[signal]);
  }

  /** Ends the backend as `pg_terminate_backend()` does, even while it waits. */
  terminate(): void {
    this.signal('SIGTERM');
    if (this.isWaiting) this.resume();
    else this.runWithoutInput();
    assert(this.hasExited, `backend ${this.pid} did not exit`);
  }

  #runWhileIdle<Result>(work: (kernel: Kernel) => Result): Result {
    assert(!this.isWaiting && !this.hasExited, `backend ${this.pid} is not idle`);
    return this.#kernel.guard(() => {
      this.#kernel.switchTo(this.#process);
      return work(this.#kernel);
    });
  }

  #run(request: Request): void {
    const kernel = this.#kernel;
    this.#process.isDirty = true;
    try {
      for (const signal of request.signals) deliverSignal(kernel, signal);
      while (this.#hasInput(request)) this.#handleMessage();
      this.#facts = readFacts(kernel.memory);
    } catch (error) {
      const hasExited = this.#process.state === 'exiting' && Object(error).status === fatalStatus;
      if (!(error instanceof Sleep) && !hasExited) throw error;
      // A sleeping backend keeps the image from before the request.
      kernel.discardCurrent();
      if (error instanceof Sleep) return;
      this.#process.state = 'exited';
      this.#facts = idleFacts;
      kernel.processes.delete(this.pid);
    }
    if (request.wakeUpsPassed < request.wakeUps.length) throw new EngineBroken('a replay diverged: it did not wait');
    this.#process.request = null;
    if (request.sharedAtStart) kernel.sharedImages.release(request.sharedAtStart);
    for (const { shared, isReduced } of request.wakeUps) if (!isReduced) kernel.sharedImages.release(shared);
  }

  #hasInput(request: Request): boolean {
    if (this.#kernel.memory.call('pq_buffer_remaining_data') > 0) return true;
    return this.#kernel.call({ name: 'poll', run: () => request.input.length }, []) > 0;
  }

  #handleMessage(): void {
    const { memory } = this.#kernel;
    const stack = memory.stackPointer;
    try {
      memory.call('PostgresMainLoopOnce');
    } catch (error) {
      if (Object(error).status !== errorStatus) throw error;
      memory.stackPointer = stack;
      memory.call('PostgresMainLongJmp');
    }
  }
}
