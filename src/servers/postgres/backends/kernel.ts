import { assertDefined } from '../../../common/base/assert.ts';
import { EngineBroken } from '../database.ts';
import type { AddressSpace } from './address-space.ts';
import { emscriptenPid, offsets } from './c-definitions.ts';
import { type Image, ImagePool } from './image.ts';
import type { Runtime } from './load-pglite.ts';
import type { Memory } from './memory.ts';
import type { Process, Request } from './process.ts';
import type { SystemCall } from './recording.ts';
import { SharedMemory } from './shared-memory.ts';
import { rangeAt } from './system-calls.ts';

const maxPooledImages = 8;
/** The share of extra room in a copy of the shared memory, which grows with the lock tables. */
const sharedImageSlack = 0.1;

/** The state that all backends share, and the context switch between them. */
export class Kernel {
  readonly runtime: Runtime;
  readonly space: AddressSpace;
  readonly lastLogLine: () => string;
  readonly memory: Memory;
  readonly shared: SharedMemory;
  readonly sharedImages = new ImagePool(maxPooledImages);
  readonly processes = new Map<number, Process>();
  /** The process whose private memory is loaded. */
  current: Process | null = null;
  /** A C function for `before_shmem_exit()`, which takes the backend's pid. */
  readonly exitCallback: number;
  /** After a failure, the memory may be inconsistent, so nothing runs again. */
  #failure: Error | null = null;

  constructor(runtime: Runtime, space: AddressSpace, lastLogLine: () => string) {
    this.runtime = runtime;
    this.space = space;
    this.lastLogLine = lastLogLine;
    this.memory = space.memory;
    this.shared = new SharedMemory(this.memory, space.shared);
    this.exitCallback = runtime.addFunction((_status, pid) => this.#prepareExit(Number(pid)), 'vij');
    const read = this.#addSocketFunction({
      name: 'recv',
      run: (buffer = 0, size = 0) => this.#readInput(buffer, size),
      output: ([buffer], size) => [rangeAt(buffer, size)],
    });
    const write = this.#addSocketFunction({
      name: 'send',
      run: (buffer = 0, size = 0) => {
        this.request.client.onData(this.memory.bytes.subarray(buffer, buffer + size));
        return size;
      },
    });
    this.memory.call('pgl_set_rw_cbs', read, write);
  }

  get hasFailed(): boolean {
    return this.#failure !== null;
  }

  /** The request of the current process. */
  get request(): Request {
    return assertDefined(this.current?.request, 'request');
  }

  /** Runs a system call of the current process, and records or replays it. */
  call(call: SystemCall, args: number[]): number {
    const recording = this.current?.request?.recording;
    return recording ? recording.call(call, args) : call.run(...args);
  }

  /** Runs PostgreSQL's code. @throws EngineBroken if that fails, or has failed before. */
  guard<Result>(work: () => Result): Result {
    if (this.#failure) throw this.#failure;
    try {
      return work();
    } catch (error) {
      const message = `PostgreSQL crashed: ${Object(error).message ?? error} ${this.lastLogLine()}`.trim();
      this.#failure = error instanceof EngineBroken ? error : new EngineBroken(message, { cause: error });
      throw this.#failure;
    }
  }

  /** Loads the image of `process`. With null, only saves the current one. */
  switchTo(process: Process | null): void {
    if (process === this.current) return;
    this.saveCurrent();
    this.current = process;
    if (!process) return;
    this.space.load(process.image);
    this.runtime.FS.streams = process.files;
  }

  saveCurrent(): void {
    if (!this.current?.isDirty) return;
    this.space.save(this.current.image);
    this.current.isDirty = false;
  }

  /** Forgets the private memory of the current process, without saving it. */
  discardCurrent(): void {
    if (this.current) this.current.isDirty = false;
    this.current = null;
  }

  saveShared(): Image {
    return this.sharedImages.take().save(this.memory, this.shared.ranges, sharedImageSlack);
  }

  #addSocketFunction(call: SystemCall): number {
    return this.runtime.addFunction((...args) => this.call(call, args), 'iii');
  }

  #readInput(buffer: number, size: number): number {
    const { request } = this;
    const part = request.input.subarray(0, size);
    request.input = request.input.subarray(part.length);
    this.memory.bytes.set(part, buffer);
    return part.length;
  }

  /** Runs when `proc_exit()` has checked the pid. `ProcKill()` then compares `getpid()` with the pid in `MyProc`. */
  #prepareExit(pid: number): void {
    assertDefined(this.current, 'process').state = 'exiting';
    this.memory.set('MyProcPid', pid);
    this.memory.write(this.memory.get('MyProc') + offsets.PGPROC.pid, emscriptenPid);
  }
}
