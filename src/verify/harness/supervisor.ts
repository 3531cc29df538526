import type { Addresses } from '../launch/addresses.ts';
import type { InstanceListener, ServiceInstance } from '../launch/service-instance.ts';
import type { ServiceLauncher } from '../launch/service-launcher.ts';
import { crashLoopExits, timing } from '../model/timing.ts';
import type { Service } from '../service-file/service.ts';

const initialBackoff = 100;

export interface Exit {
  readonly process: string;
  readonly status: string;
  readonly at: number;
}

export function findCrashLoop(exits: readonly Exit[]): Exit | null {
  const countExits = (name: string) => exits.filter(({ process }) => process === name).length;
  return exits.findLast(({ process }) => countExits(process) >= crashLoopExits) ?? null;
}

/** Supervises one service instance. Like an orchestrator, it restarts any process that exits. */
export class Supervisor {
  readonly instance: ServiceInstance;
  readonly service: Service;
  readonly #restarts = new Map<string, NodeJS.Timeout>();
  readonly #backoffs = new Map<string, number>();

  private constructor(instance: ServiceInstance, service: Service) {
    this.instance = instance;
    this.service = service;
  }

  /** A second instance shares the view of the files with the `first`. */
  static async prepare(
    launcher: ServiceLauncher,
    service: Service,
    addresses: Addresses,
    listener: InstanceListener,
    first?: Supervisor,
  ) {
    const onExit = (process: string, status: string) => {
      listener.onExit(process, status);
      supervisor.#restartLater(process);
    };
    const instance = await launcher.prepare(service, addresses, { ...listener, onExit }, first?.instance);
    const supervisor: Supervisor = new Supervisor(instance, service);
    return supervisor;
  }

  get isRunning(): boolean {
    return this.service.processes.every(({ name }) => this.instance.isRunning(name));
  }

  startAll(): void {
    for (const { name } of this.service.processes) this.start(name);
  }

  start(process: string): void {
    clearTimeout(this.#restarts.get(process));
    this.#restarts.delete(process);
    // Two restarts may overlap, as when a kill fires while the service is being stopped.
    if (!this.instance.isRunning(process)) this.instance.start(process);
  }

  /** Kills all processes. SIGKILL is sent synchronously. */
  kill(): Promise<void> {
    this.#cancelRestarts();
    return this.instance.kill();
  }

  /** Sends SIGTERM. The caller must call {@link kill} when the grace period is over. */
  stop(): Promise<void> {
    this.#cancelRestarts();
    return this.instance.stop(Number.POSITIVE_INFINITY);
  }

  close(): Promise<void> {
    this.#cancelRestarts();
    return this.instance.close();
  }

  #restartLater(process: string): void {
    const backoff = this.#backoffs.get(process) ?? initialBackoff;
    this.#backoffs.set(process, Math.min(2 * backoff, timing.restartPause));
    this.#restarts.set(
      process,
      setTimeout(() => this.start(process), backoff),
    );
  }

  #cancelRestarts(): void {
    for (const timer of this.#restarts.values()) clearTimeout(timer);
    this.#restarts.clear();
  }
}
