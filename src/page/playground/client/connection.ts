import { Countdown } from '../worker/countdown.ts';
import {
  type EndReason,
  type FromSimulator,
  SimulatorStopped,
  type ToSimulator,
  toEndReason,
} from '../worker/messages.ts';
import { startSandboxed } from '../worker/sandbox.ts';
import type { Downloads } from './downloads.ts';

/**
 * The heartbeat timeout. A worker that answers no ping for this long is stuck in a loop, or was silently killed by the
 * browser.
 */
const watchdogSeconds = 60;
const pingSeconds = 5;

interface Listener {
  onMessage(message: FromSimulator): void;
  onFailure(reason: EndReason): void;
}

/** Manages one simulator worker, from download to termination. The listener receives no events after `close()`. */
export class Connection {
  readonly downloads: Downloads;
  #worker: Worker | null = null;
  #listener: Listener | null;
  readonly #unsent: ToSimulator[] = [];
  readonly #watchdog = new Countdown(watchdogSeconds, () => this.#listener?.onFailure('stuck'));
  readonly #nextPing = new Countdown(pingSeconds, () => this.send({ kind: 'ping' }));

  constructor(downloads: Downloads, listener: Listener) {
    this.downloads = downloads;
    this.#listener = listener;
    this.#start().catch((error) => this.#listener?.onFailure(toEndReason(error)));
  }

  /** False while the worker's script is being downloaded. */
  get hasWorker(): boolean {
    return this.#worker !== null;
  }

  send(message: ToSimulator, transfer: Transferable[] = []): void {
    if (this.#worker) this.#worker.postMessage(message, transfer);
    else this.#unsent.push(message);
  }

  /** Terminates the simulator worker. The browser also terminates its child, the PostgreSQL worker. */
  close(): void {
    this.#listener = null;
    this.#worker?.terminate();
    this.#watchdog.stop();
    this.#nextPing.stop();
  }

  async #start(): Promise<void> {
    if (location.protocol === 'file:') throw new SimulatorStopped('file');
    const measuresText = 'Segmenter' in Intl && 'unicodeSets' in RegExp.prototype;
    const lacksFeature =
      !measuresText ||
      !('groupBy' in Map) ||
      ['Worker', 'WebAssembly', 'DecompressionStream'].some((name) => !Reflect.get(self, name));
    // A sandboxed frame has no origin, so it may not read the site's files.
    if (lacksFeature || self.origin === 'null') throw new SimulatorStopped('unsupported');
    const [manifest, script] = await Promise.all([this.downloads.manifest(), this.downloads.read('simulator.js')]);
    if (!this.#listener) return;
    try {
      this.#worker = startSandboxed(script, { manifest }, (reason) => this.#listener?.onFailure(reason));
    } catch {
      throw new SimulatorStopped('unsupported');
    }
    this.#worker.onmessage = ({ data }) => this.#receive(data);
    this.#resetWatchdog();
    for (const message of this.#unsent.splice(0)) this.send(message);
  }

  #resetWatchdog(): void {
    this.#watchdog.restart();
    this.#nextPing.restart();
  }

  #receive(message: FromSimulator): void {
    if (!this.#listener) return;
    this.#resetWatchdog();
    if (message.kind === 'download') void this.#download(message.id, message.names);
    else this.#listener.onMessage(message);
  }

  async #download(id: number, names: readonly string[]): Promise<void> {
    try {
      const files = await Promise.all(
        names.map(async (name) => [name, await this.downloads.readForWorker(name)] as const),
      );
      const buffers = files.map(([, bytes]) => bytes.buffer);
      this.send({ kind: 'downloaded', id, assets: new Map(files) }, buffers);
    } catch (error) {
      this.send({ kind: 'downloaded', id, assets: toEndReason(error) });
    }
  }
}
