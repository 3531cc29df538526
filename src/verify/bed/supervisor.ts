import type { Service } from '../../service/service.js';
import type { Addresses } from '../launch/addresses.js';
import type { Launcher } from '../launch/launcher.js';
import type { ServiceCopy } from '../launch/service-copy.js';
import { timing } from '../timing.js';

const firstPause = 100;

export interface Exit {
  readonly process: string;
  readonly status: string;
  readonly at: number;
}

/** One copy of the service. Like an orchestrator, it starts a process again when that exits. */
export class Supervisor {
  readonly #restarts = new Set<NodeJS.Timeout>();
  readonly #pauses = new Map<string, number>();

  private constructor(
    readonly copy: ServiceCopy,
    readonly service: Service,
  ) {}

  static async prepare(launcher: Launcher, service: Service, addresses: Addresses, onExit: (exit: Exit) => void) {
    const copy = await launcher.prepare(service, addresses, {
      onExit(process, status) {
        onExit({ process, status, at: performance.now() });
        supervisor.#restartLater(process);
      },
    });
    const supervisor: Supervisor = new Supervisor(copy, service);
    return supervisor;
  }

  get isRunning(): boolean {
    return this.service.processes.every(({ name }) => this.copy.isRunning(name));
  }

  startAll(): void {
    for (const { name } of this.service.processes) this.copy.start(name);
  }

  /** SIGKILL is sent before this returns. */
  kill(): Promise<void> {
    this.#cancelRestarts();
    return this.copy.kill();
  }

  stop(): Promise<void> {
    this.#cancelRestarts();
    return this.copy.stop(timing.grace);
  }

  close(): Promise<void> {
    this.#cancelRestarts();
    return this.copy.close();
  }

  #restartLater(process: string): void {
    const pause = this.#pauses.get(process) ?? firstPause;
    this.#pauses.set(process, Math.min(2 * pause, timing.restartPause));
    const timer = setTimeout(() => {
      this.#restarts.delete(timer);
      this.copy.start(process);
    }, pause);
    this.#restarts.add(timer);
  }

  #cancelRestarts(): void {
    for (const timer of this.#restarts) clearTimeout(timer);
    this.#restarts.clear();
  }
}
