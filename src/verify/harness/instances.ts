import { assertDefined } from '../../common/base/assert.ts';
import type { InstanceListener } from '../launch/service-instance.ts';
import { timing } from '../model/timing.ts';
import { shareHelpers } from './helpers.ts';
import { acceptsConnections } from './http-input.ts';
import type { Journal } from './journal.ts';
import type { Servers, SharedResources } from './servers.ts';
import { Supervisor } from './supervisor.ts';

interface InstanceHost {
  readonly resources: SharedResources;
  readonly servers: Servers;
  readonly journal: Journal;
  readonly now: number;
  pause(milliseconds?: number): Promise<void>;
  waitWhile(condition: () => boolean, timeout: number): Promise<unknown>;
  fail(error: unknown): void;
}

/** Starts, stops, kills and freezes the service instances of one harness. */
export class Instances {
  private readonly host: InstanceHost;
  /** The running service instances. Requests go to the first by default. */
  readonly all: Supervisor[] = [];
  isFrozen = false;
  readonly #listeningProcesses = new Set<string>();
  #isClosed = false;

  constructor(host: InstanceHost) {
    this.host = host;
  }

  get first(): Supervisor {
    return assertDefined(this.all[0], 'service instance');
  }

  get second(): Supervisor | undefined {
    return this.all[1];
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.all.map((supervisor) => supervisor.close()));
  }

  /** Whether the process accepts connections. */
  async isListening(process: string): Promise<boolean> {
    if (!this.#listeningProcesses.has(process) && (await acceptsConnections(this.first.instance, process)))
      this.#listeningProcesses.add(process);
    return this.#listeningProcesses.has(process);
  }

  /** Restarts the first instance and removes any second instance. With `killed`, SIGKILL is sent synchronously. */
  async restart(stopMode: 'killed' | 'stopped' | 'terminated', whileDown?: () => Promise<void>): Promise<void> {
    // A service may log its shutdown as soon as the signal is sent.
    if (stopMode === 'stopped') this.host.journal.faultLog.end();
    const ended = Promise.all(
      this.all.map((supervisor) => (stopMode === 'killed' ? supervisor.kill() : this.#stop(supervisor))),
    );
    this.host.journal.add({ kind: 'service', what: stopMode });
    await ended;
    this.host.servers.endHolds('drop');
    for (const second of this.all.splice(1)) await second.close();
    // The ports may still be reading what the processes had sent.
    await this.host.pause();
    await whileDown?.();
    await this.#beforeStart();
    this.#listeningProcesses.clear();
    this.first.startAll();
    this.host.journal.add({ kind: 'service', what: 'restarted' });
  }

  /** Kills and restarts one process while the others keep running. SIGKILL is sent synchronously. */
  async restartProcess(process: string): Promise<void> {
    const ended = this.first.instance.kill(process);
    this.host.journal.add({ kind: 'service', what: 'killed', process });
    await ended;
    this.host.servers.endHolds('release');
    await this.host.pause();
    await this.host.servers.expireMembers();
    this.#listeningProcesses.delete(process);
    if (!this.first.instance.isRunning(process)) this.first.start(process);
    this.host.journal.add({ kind: 'service', what: 'restarted', process });
  }

  freeze(): void {
    this.first.instance.freeze();
    this.isFrozen = true;
    this.host.journal.add({ kind: 'service', what: 'frozen' });
  }

  thaw(): void {
    this.host.journal.add({ kind: 'service', what: 'thawed' });
    this.isFrozen = false;
    this.first.instance.thaw();
  }

  /**
   * Starts a second instance. With `takesOver`, Kafka treats the first one as dead: its group members and transactions
   * expire.
   */
  async startSecond({ takesOver }: { takesOver: boolean }): Promise<void> {
    await this.host.pause();
    if (takesOver) await this.#beforeStart();
    (await this.add()).startAll();
    this.host.journal.add({ kind: 'service', what: 'second-copy' });
  }

  async stopSecond(): Promise<void> {
    const second = this.second;
    const membersBefore = this.host.servers.memberCount;
    this.host.journal.add({ kind: 'service', what: 'second-leaves' });
    if (second) await this.#stop(second);
    for (const supervisor of this.all.splice(1)) await supervisor.close();
    await this.host.pause();
    if (this.host.servers.memberCount >= membersBefore) await this.host.servers.expireMembers();
  }

  async #stop(instance: Supervisor): Promise<void> {
    let hasExited = false;
    const exited = instance.stop().then(() => (hasExited = true));
    const killIfRunning = () => (hasExited ? undefined : instance.kill());
    await Promise.all([exited, this.host.waitWhile(() => !hasExited, timing.grace).finally(killIfRunning)]);
  }

  async #beforeStart(): Promise<void> {
    await this.host.servers.expireMembers();
    await this.host.servers.timeOutTransactions();
    await this.host.pause(0);
    this.host.journal.onServiceStart();
  }

  async add(): Promise<Supervisor> {
    const { launcher, service } = this.host.resources;
    const helpers = this.all[0] ? await shareHelpers(this.first.instance, this.host.servers) : {};
    const listener: InstanceListener = {
      onExit: (process, status) => this.#onExit(process, status),
      onOverlayError: (line) => this.host.resources.onOverlayError?.(line),
    };
    const addresses = { ...this.host.servers.addresses, helpers };
    const supervisor = await Supervisor.prepare(launcher, service, addresses, listener, this.all[0]);
    if (this.#isClosed) await supervisor.close();
    else this.all.push(supervisor);
    await this.host.pause(0);
    return supervisor;
  }

  #onExit(process: string, status: string): void {
    this.host.journal.exits.push({ process, status, at: this.host.now });
    this.host.journal.add({ kind: 'exited', process, status });
    this.host.journal.kafka.topicRequests.onExit();
    this.#listeningProcesses.delete(process);
    // We cannot tell which group members belonged to this process, so expire them all. Live members will rejoin.
    this.host.servers.expireMembers().catch((error: unknown) => this.host.fail(error));
  }
}
