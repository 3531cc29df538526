import { assert, assertDefined } from '../../../common/base/assert.ts';
import { PrivateImage } from './address-space.ts';
import { assume } from './assumptions.ts';
import { Backend } from './backend.ts';
import { backendTypes, offsets } from './c-definitions.ts';
import type { Image } from './image.ts';
import { wrapImports } from './imports.ts';
import { Kernel } from './kernel.ts';
import { type Imports, loadPglite } from './load-pglite.ts';
import { letLockTablesGrow } from './lock-tables.ts';
import { pgliteBuild } from './pglite-build.ts';
import { Process, type TransactionEvent } from './process.ts';
import { Recording } from './recording.ts';
import { readSerializableState, type SerializableState } from './serializable.ts';

const dataDirectory = '/pglite/data';

/** The status with which PGlite leaves `main()` when the backend is ready. */
const readyStatus = 99;

/** Room for about 90,000 more locks. A checkpoint copies only the part that the lock tables use. */
const spareSharedBytes = 17 * 1024 * 1024;

/** The first backend gets this pid, so the second has 42, which is what PGlite alone reports. */
const firstPid = 41;

/** The values of `XactEvent` and `SubXactEvent`. */
const transactionEvents: Readonly<Record<number, TransactionEvent>> = { 0: 'commit', 2: 'abort' };
const subtransactionEvents: readonly TransactionEvent[] = ['start-sub', 'commit-sub', 'abort-sub'];

/** Files by relative path. Null is a folder. The cluster takes over the bytes. */
export type Files = ReadonlyMap<string, Uint8Array | null>;

export interface ClusterOptions {
  /** The result of `compilePostgres()`. */
  readonly module: object;
  readonly dataFiles: Files;
  /** Lines of `postgresql.conf`. */
  readonly settings: readonly string[];
  readonly maxBackends: number;
}

/** A PostgreSQL server with several backends, in one instance of PGlite. See README.md. */
export class Cluster {
  readonly maxBackends: number;
  /** The backend that started the server. It must not be terminated. */
  readonly first: Backend;
  readonly #kernel: Kernel;
  readonly #arguments: readonly string[];
  /** The state before `main()`, and the system calls from there until shared memory is ready. */
  readonly #beforeMain = new PrivateImage();
  readonly #startup: Recording;
  #inheritedFiles: readonly unknown[] = [];
  /** The shared memory of the running backends, while a new one replays the startup. */
  #liveShared: Image | null = null;
  readonly #transactionCallbacks: { readonly transaction: number; readonly subtransaction: number };
  readonly #sharedAllocator: number;

  static async start({ module, dataFiles, settings, maxBackends }: ClusterOptions): Promise<Cluster> {
    let kernel: Kernel | null = null;
    const { runtime, space, startArguments, lastLogLine } = await loadPglite(module, (imports) => {
      endRecoveryBypass(imports, () => kernel);
      wrapImports(imports, () => kernel);
    });
    kernel = new Kernel(runtime, space, lastLogLine);
    const requiredSettings = [
      `max_connections=${maxBackends}`,
      'shared_memory_type=sysv',
      'dynamic_shared_memory_type=sysv',
    ];
    const configuration = new TextEncoder().encode([...settings, ...requiredSettings].join('\n'));
    writeFiles(kernel, dataDirectory, new Map([...dataFiles, ['postgresql.conf', configuration]]));
    return new Cluster(kernel, startArguments, maxBackends);
  }

  private constructor(kernel: Kernel, startArguments: readonly string[], maxBackends: number) {
    this.maxBackends = maxBackends;
    const { memory, runtime, space } = kernel;
    this.#kernel = kernel;
    this.#arguments = [...startArguments, '-D', dataDirectory, 'postgres'];
    this.#startup = new Recording(memory);
    this.#transactionCallbacks = {
      transaction: runtime.addFunction((event) => this.#report(transactionEvents[event]), 'vii'),
      subtransaction: runtime.addFunction((event) => this.#report(subtransactionEvents[event]), 'viiii'),
    };
    this.#sharedAllocator = runtime.addFunction((size) => kernel.shared.allocate(size), 'iii');
    const requestSharedMemory = () => memory.call('RequestAddinShmemSpace', spareSharedBytes);
    const joinServer = () => this.#joinServer();
    memory.set('shmem_request_hook', runtime.addFunction(requestSharedMemory, 'v'));
    memory.set('shmem_startup_hook', runtime.addFunction(joinServer, 'v'));
    memory.call('pgl_setPGliteActive', 1);
    space.save(this.#beforeMain);
    this.first = kernel.guard(() => this.#runMain(new Process(firstPid, runtime.FS.streams)));
  }

  /** Whether PostgreSQL has crashed. Every call then throws the same error. */
  get hasFailed(): boolean {
    return this.#kernel.hasFailed;
  }

  get isFull(): boolean {
    return this.#kernel.processes.size >= this.maxBackends;
  }

  /** The lowest free pid, which the next backend gets. */
  get nextPid(): number {
    let pid = firstPid;
    while (this.#kernel.processes.has(pid)) pid++;
    return pid;
  }

  /** The next transaction id that PostgreSQL will assign. */
  get nextTransactionId(): number {
    const { memory } = this.#kernel;
    return memory.read(memory.get('TransamVariables') + offsets.TransamVariablesData.nextXid);
  }

  /** Skips ids. No transaction may be open, and `id` must start a page of the commit log, which PostgreSQL then creates. */
  skipToTransactionId(id: number): void {
    const { memory } = this.#kernel;
    memory.write(memory.get('TransamVariables') + offsets.TransamVariablesData.nextXid, id);
  }

  readSerializableState(): SerializableState {
    return readSerializableState(this.#kernel.memory);
  }

  /** A copy of the memory that no context switch saves, and that must therefore never change. */
  copyConstants(): Uint8Array {
    return this.#kernel.memory.bytes.slice(0, pgliteBuild.globalsStart);
  }

  /** Starts a backend for the superuser. Check {@link isFull} first. */
  fork(): Backend {
    const kernel = this.#kernel;
    assert(!this.isFull, `more than ${this.maxBackends} backends`);
    return kernel.guard(() => {
      kernel.switchTo(null);
      this.#liveShared = kernel.saveShared();
      for (const [start, end] of kernel.shared.ranges) kernel.memory.bytes.fill(0, start, end);
      kernel.space.load(this.#beforeMain);
      this.#startup.rewind();
      return this.#runMain(new Process(this.nextPid, [...this.#inheritedFiles]));
    });
  }

  /** Adds files to PostgreSQL's installation, such as those of an extension. */
  install(files: Files): void {
    writeFiles(this.#kernel, '/pglite', files);
  }

  #runMain(process: Process): Backend {
    const kernel = this.#kernel;
    const { memory, runtime } = kernel;
    process.request = {
      input: new Uint8Array(0),
      signals: [],
      client: { onData: () => {} },
      recording: this.#startup,
      sharedAtStart: null,
      skipsDeadlockCheck: false,
      wakeUps: [],
      wakeUpsPassed: 0,
      wait: null,
    };
    kernel.current = process;
    kernel.processes.set(process.pid, process);
    runtime.FS.streams = process.files;
    const status = runtime.callMain([...this.#arguments]);
    assume(status === readyStatus, `main() ends with status ${readyStatus}, not ${status} (${kernel.lastLogLine()})`);
    memory.call('pgl_startPGlite');
    // From now on, it reports changed settings.
    memory.call('pgl_sendConnData');
    memory.call('pgl_pq_flush');
    memory.call('RegisterXactCallback', this.#transactionCallbacks.transaction, 0);
    memory.call('RegisterSubXactCallback', this.#transactionCallbacks.subtransaction, 0);
    memory.write(memory.get('MyBEEntry') + offsets.PgBackendStatus.st_backendType, backendTypes.client);
    process.request = null;
    process.state = 'running';
    const backend = new Backend(kernel, process);
    // Its first ReadyForQuery is still due.
    backend.runWithoutInput();
    return backend;
  }

  /** Runs when `main()` has initialized shared memory. This is where a postmaster would fork. */
  #joinServer(): void {
    const kernel = this.#kernel;
    const { memory } = kernel;
    const startup = this.#startup;
    assume(
      startup.whyNotReplayable === null && !startup.isReplaying,
      `its startup can be replayed (${startup.whyNotReplayable})`,
    );
    kernel.request.recording = null;
    const { pid } = assertDefined(kernel.current, 'process');
    memory.set('MyProcPid', pid);
    memory.write(memory.get('MyLatch') + offsets.Latch.owner_pid, pid);
    letLockTablesGrow(memory, this.#sharedAllocator);
    if (!this.#liveShared) {
      this.#inheritedFiles = [...kernel.runtime.FS.streams];
      return;
    }
    this.#liveShared.load(memory);
    kernel.sharedImages.release(this.#liveShared);
    // Under a postmaster, it skips recovery. As a checkpointer, it handles its own sync requests.
    setProcessType(kernel, backendTypes.checkpointer, { isUnderPostmaster: true });
  }

  #report(event: TransactionEvent | undefined): void {
    if (!event) return;
    const run = () => {
      this.#kernel.current?.request?.client.onTransaction?.(event);
      return 0;
    };
    this.#kernel.call({ name: event, run }, []);
  }
}

/** `InitPostgres()` opens this file after it has skipped recovery. As a standalone backend, it skips authentication too. */
function endRecoveryBypass(imports: Imports, getKernel: () => Kernel | null): void {
  const open = assertDefined(imports.__syscall_openat, 'open');
  const wrapper = (...args: number[]) => {
    const kernel = getKernel();
    const [, pathAddress = 0] = args;
    if (kernel?.current?.state === 'starting' && kernel.memory.readString(pathAddress).endsWith('pg_filenode.map')) {
      setProcessType(kernel, backendTypes.standalone, { isUnderPostmaster: false });
    }
    return open(...args);
  };
  imports.__syscall_openat = Object.assign(wrapper, open);
}

function setProcessType({ memory }: Kernel, type: number, { isUnderPostmaster }: { isUnderPostmaster: boolean }): void {
  memory.bytes[memory.addressOf('IsUnderPostmaster')] = Number(isUnderPostmaster);
  memory.set('MyBackendType', type);
}

function writeFiles({ runtime: { FS } }: Kernel, folder: string, files: Files): void {
  for (const [name, bytes] of files) {
    const path = `${folder}/${name}`;
    FS.mkdirTree(bytes ? path.slice(0, path.lastIndexOf('/')) : path, 0o700);
    if (bytes) FS.writeFile(path, bytes, { canOwn: true });
  }
}
