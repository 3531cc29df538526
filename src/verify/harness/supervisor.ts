import type { Addresses } from '../launch/addresses.js';
import type { Launcher } from '../launch/launcher.js';
import type { ServiceCopy } from '../launch/service-copy.js';
import type { Service } from '../service-file/service.js';
import { timing } from '../timing.js';

const firstPause = 100;

export interface Exit {
  readonly process: string;
  readonly status: string;
  readonly at: number;
}

/** Supervises one service instance. Like an orchestrator, it restarts any process that exits. */
export class Supervisor {
  readonly #restarts = new Map<string, NodeJS.Timeout>();
  readonly #pauses = new Map<string, number>();

  private constructor(
    readonly copy: ServiceCopy,
    readonly service: Service,
  ) {}

  static async prepare(
    launcher: Launcher,
    service: Service,
    addresses: Addresses,
    onExit: (exit: Omit<Exit, 'at'>) => void,
  ) {
    const copy = await launcher.prepare(service, addresses, {
      onExit(process, status) {
        onExit({ process, status });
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
    for (const { name } of this.service.processes) this.start(name);
  }

  start(process: string): void {
    clearTimeout(this.#restarts.get(process));
    this.#restarts.delete(process);
    // Two restarts may overlap, as when a kill fires while the service is being stopped.
    if (!this.copy.isRunning(process)) this.copy.start(process);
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
    this.#restarts.set(
      process,
      setTimeout(() => this.start(process), pause),
    );
  }

  #cancelRestarts(): void {
    for (const timer of this.#restarts.values()) clearTimeout(timer);
    this.#restarts.clear();
  }
}
