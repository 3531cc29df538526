// The main process's handle on one worker.

import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { nodeHost } from '../../../common/platform/node/host.ts';
import type { FromWorker, JobResult, SubtestJob, ToWorker, WorkerSetup } from './messages.ts';

export interface WorkerListener {
  /** The worker has become idle, or has reported its memory. */
  onChange(): void;
  /** The system could not start it. */
  onSpawnFailure(): void;
  /** It has ended, although nobody stopped it. `how` is a signal or an exit code. */
  onDeath(how: string, stderr: string): void;
}

export interface SubtestWorker {
  /** Its resident memory at the last report. */
  readonly bytes: number;
  /** Whether it has started, and has no job. */
  readonly isIdle: boolean;
  /** Calls `onDone` before `onChange`. */
  perform(job: SubtestJob, onDone: (result: JobResult | null) => void): void;
  cancel(): void;
  /** Resolves when the process has ended. */
  stop(): Promise<void>;
}

const keptStderrChars = 2000;
const exitMilliseconds = 2000;

/** These options of Node choose what to run, or take a port. The others may affect how the user's code loads. */
const mainOnlyOption = /^(?:-e|-p|-pe|--eval|--print|--input-type|--(?:test|watch|inspect)(?:-[\w-]+)?)(?:=|$)/;

export function selectNodeOptions(options: readonly string[]): string[] {
  return options.filter((option, index) => {
    const isValue = !option.startsWith('-');
    return !mainOnlyOption.test(isValue ? (options[index - 1] ?? '') : option);
  });
}

/** All workers share one `exit` listener, because Node prints a warning at more than ten. */
const children = new Set<ChildProcess>();

function killChildren(): void {
  for (const child of children) child.kill('SIGKILL');
}

export class WorkerProcess implements SubtestWorker {
  readonly listener: WorkerListener;
  bytes = 0;
  isIdle = false;
  readonly #child: ChildProcess;
  readonly #ended: Promise<void>;
  #onDone: ((result: JobResult | null) => void) | null = null;
  #stderr = '';
  #isStopped = false;

  constructor(setup: WorkerSetup, listener: WorkerListener) {
    this.listener = listener;
    const child = fork(fileURLToPath(new URL('./subtest-worker.ts', import.meta.url)), [String(process.pid)], {
      execArgv: selectNodeOptions(process.execArgv),
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    this.#child = child;
    if (children.size === 0) process.on('exit', killChildren);
    children.add(child);
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-keptStderrChars);
    });
    child.on('spawn', () => this.#send({ kind: 'setup', setup }));
    child.on('message', (message: FromWorker) => this.#receive(message));
    this.#ended = new Promise<string | null>((resolve) => {
      child.on('close', (code, signal) => resolve(signal ?? String(code)));
      child.on('error', () => child.pid === undefined && resolve(null));
    }).then((how) => this.#noteEnd(how));
  }

  perform(job: SubtestJob, onDone: (result: JobResult | null) => void): void {
    this.isIdle = false;
    this.#onDone = onDone;
    this.#send({ kind: 'job', job });
  }

  cancel(): void {
    this.#send({ kind: 'cancel' });
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#child.kill('SIGKILL');
    await Promise.race([this.#ended, new Promise<void>((resolve) => nodeHost.setTimer(exitMilliseconds, resolve))]);
  }

  /** A failed send means that the worker has ended, which `close` reports. */
  #send(message: ToWorker): void {
    this.#child.send(message, () => {});
  }

  #receive(message: FromWorker): void {
    // Under `node --watch`, Node reports each loaded file over the same channel.
    if (this.#isStopped || !('kind' in message)) return;
    if (message.kind === 'memory') this.bytes = message.bytes;
    else this.isIdle = true;
    if (message.kind === 'done') this.#onDone?.(message.result);
    this.listener.onChange();
  }

  #noteEnd(how: string | null): void {
    children.delete(this.#child);
    if (children.size === 0) process.off('exit', killChildren);
    if (this.#isStopped) return;
    if (how === null) this.listener.onSpawnFailure();
    else this.listener.onDeath(how, this.#stderr);
  }
}
