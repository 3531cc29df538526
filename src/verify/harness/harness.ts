import { present } from '../../common/base/assert.js';
import type { StateChecker } from '../compare/state-checker.js';
import { CannotVerify } from '../model/result.js';
import type { State } from '../model/state.js';
import { timing } from '../model/timing.js';
import type { Service } from '../service-file/service.js';
import { Client } from './client.js';
import { shareHelpers, startHelpers } from './helpers.js';
import { acceptsConnections } from './http-input.js';
import { Journal } from './journal.js';
import { findMissingConnection, type ReadinessProblem } from './readiness.js';
import type { Reply } from './reply.js';
import { Servers, type SharedResources } from './servers.js';
import { ServiceClock } from './service-clock.js';
import { SessionExpiry } from './session-expiry.js';
import { setUp } from './set-up.js';
import type { Subscriptions } from './subscriptions.js';
import { type Exit, findCrashLoop, Supervisor } from './supervisor.js';

const logLines = 12;
const suspensionCheckInterval = 100;

/** Runs the service against a dedicated set of servers, for one schedule or for several in sequence. */
export class Harness {
  readonly journal: Journal;
  readonly servers: Servers;
  readonly client: Client;
  readonly sessionExpiry = new SessionExpiry(() => this.servers.cluster);
  /** Whether an earlier schedule already used this harness. */
  isReused = false;
  /** The running service instances. Requests go to the first by default. */
  readonly #instances: Supervisor[] = [];
  readonly #failed = new AbortController();
  readonly #listening = new Set<string>();
  #cachedState: { state: State; fingerprint: string; version: number; at: number } | null = null;
  readonly #clock: ServiceClock;
  #suspensionCheck: NodeJS.Timeout | undefined;
  #isWatching = false;
  #isFrozen = false;
  #isClosed = false;

  constructor(
    readonly resources: SharedResources,
    readonly checker: StateChecker,
    readonly subscriptions: Subscriptions,
  ) {
    this.#clock = new ServiceClock(resources.clock);
    this.journal = new Journal(this.#clock);
    this.servers = new Servers(resources, this.journal, (error) => this.fail(error));
    this.client = new Client(this.servers);
  }

  /** Opens the servers, runs the setup, calls `use`, and then shuts everything down. */
  static with<Result>(
    resources: SharedResources,
    checker: StateChecker,
    subscriptions: Subscriptions,
    use: (harness: Harness) => Promise<Result>,
  ) {
    const harness = new Harness(resources, checker, subscriptions);
    return harness.run(() => harness.open().then(() => use(harness))).finally(() => harness.close());
  }

  async open(): Promise<void> {
    this.resources.signal.throwIfAborted();
    await this.servers.open();
    const first = await this.#addInstance();
    this.#suspensionCheck = setInterval(() => {
      const isSuspended = this.#instances.some(({ instance }) => instance.isSuspended());
      this.#clock.setSuspended(isSuspended);
      if (isSuspended) this.sessionExpiry.renew();
    }, suspensionCheckInterval);
    await startHelpers(first.instance, this.servers, () => this.pause());
    await setUp(first, this.servers);
  }

  /** Runs `work`, and attaches the last lines of the service log to any setup error that it throws. */
  run<Result>(work: () => Promise<Result>): Promise<Result> {
    return work().catch((error: unknown) => {
      const lacksLog =
        error instanceof CannotVerify && error.log.length === 0 && error.setupError.kind !== 'helper-failed';
      throw lacksLog ? new CannotVerify(error.setupError, this.log()) : error;
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#suspensionCheck);
    await Promise.all(this.#instances.map((each) => each.close())).finally(() => this.servers.close());
  }

  get service(): Service {
    return this.resources.service;
  }

  get now(): number {
    return this.#clock.now();
  }

  get second(): Supervisor | undefined {
    return this.#instances[1];
  }

  get first(): Supervisor {
    return present(this.#instances[0], 'service instance');
  }

  /**
   * Returns the last lines of the service log. Consecutive duplicates are collapsed, so that a poller does not crowd
   * out other lines.
   */
  log(): string[] {
    const lines = this.#instances[0]?.instance.log(Number.POSITIVE_INFINITY) ?? [];
    return lines.filter((line, at) => line !== lines[at - 1]).slice(-logLines);
  }

  /** Fails the run: the next `pause` call throws this error. */
  fail(error: unknown): void {
    this.#failed.abort(error);
  }

  /** Sleeps. All waits use this method, so that Ctrl-C, the time budget or a failure can interrupt them. */
  async pause(milliseconds: number = timing.tick): Promise<void> {
    await this.resources.clock.sleep(milliseconds);
    this.journal.recordPoll(milliseconds);
    this.#throwIfEnded();
  }

  #throwIfEnded(): void {
    this.resources.signal.throwIfAborted();
    this.#failed.signal.throwIfAborted();
    if (this.#isClosed) throw new Error('the schedule has ended');
  }

  /**
   * Waits while the condition holds, and returns what ended the wait. `timeout` is measured in `Journal.observedTime`.
   */
  async waitWhile(condition: () => boolean | Promise<boolean>, timeout: number): Promise<'event' | 'timeout'> {
    const { journal } = this;
    journal.recordPoll(timing.tick);
    for (const end = journal.observedTime + timeout; await condition(); await this.pause())
      if (journal.observedTime >= end) return 'timeout';
    return 'event';
  }

  /**
   * Returns the current state. The same object is returned until something may have changed. An actual change counts as
   * progress.
   */
  async state(): Promise<State> {
    const { journal, servers } = this;
    const { version } = journal;
    if (version === this.#cachedState?.version && this.now - this.#cachedState.at < timing.reread)
      return this.#cachedState.state;
    if (this.#isWatching && servers.hasNewTables) await this.watchTables();
    // A migration that is blocked by the frozen instance also blocks every reader of its table.
    const mayBeLocked = () => {
      this.#throwIfEnded();
      return this.#isFrozen;
    };
    const tables = (await servers.database?.tables(mayBeLocked)) ?? [];
    const { calls, deleted, period } = journal;
    const contents = { tables, records: [...journal.kafka.records], calls: [...calls], deleted: [...deleted] };
    const fingerprint = this.checker.fingerprint({ ...contents, period });
    if (fingerprint !== this.#cachedState?.fingerprint) journal.markActive();
    // No commit is reported for a table without our trigger.
    if (fingerprint !== this.#cachedState?.fingerprint || !this.#isWatching) period.to = Date.now();
    const state = { ...contents, period: { ...period } };
    this.#cachedState = { state, fingerprint, version, at: this.now };
    return state;
  }

  async watchTables(): Promise<void> {
    this.#isWatching = true;
    this.servers.hasNewTables = false;
    await this.servers.database?.watch();
  }

  /** Whether any of the service's statements could see our triggers in the catalog. */
  async hasExposedTriggers(): Promise<boolean> {
    for (const text of this.journal.statements.keys())
      if (await this.servers.database?.exposesTriggersTo(text)) return true;
    return false;
  }

  /** Whether the process accepts connections. */
  async isListening(process: string): Promise<boolean> {
    if (!this.#listening.has(process) && (await acceptsConnections(this.first.instance, process)))
      this.#listening.add(process);
    return this.#listening.has(process);
  }

  /** Returns the first unmet readiness condition, or null if the service can accept input. */
  async readinessProblem(): Promise<ReadinessProblem | null> {
    const isRunning = this.#instances.every((each) => each.isRunning);
    return isRunning ? findMissingConnection(this) : { what: 'process', name: '' };
  }

  /** Returns the last exit of a process that keeps exiting without making progress, or null if there is none. */
  detectCrashLoop(): Exit | null {
    return findCrashLoop(this.journal.exits.filter(({ at }) => at > this.journal.activeAt));
  }

  /**
   * Sends an input and returns its reply, or null for a record. An input that depends on a lost reply fails without
   * being sent.
   */
  async feed(index: number, isRepeat = false, to = this.first): Promise<Reply | null> {
    const input = present(this.service.input[index], 'input');
    if (!this.client.canSend(input)) return { status: null, body: '' };
    const toSecond = input.kind !== 'send' && to !== this.first;
    this.journal.add({ kind: 'input', index, isRepeat, ...(toSecond && { toSecond }) });
    const reply = await this.client.send(input, to.instance);
    if (reply) this.journal.add({ kind: 'response', index, ...reply });
    this.journal.markActive();
    await this.pause(0);
    return reply;
  }

  /** Restarts the first instance and removes any second instance. With `killed`, SIGKILL is sent synchronously. */
  async restart(how: 'killed' | 'stopped' | 'terminated'): Promise<void> {
    const ended = Promise.all(this.#instances.map((each) => (how === 'killed' ? each.kill() : this.#stop(each))));
    this.journal.add({ kind: 'service', what: how });
    await ended;
    this.servers.endHolds('drop');
    for (const second of this.#instances.splice(1)) await second.close();
    // The ports may still be reading what the processes had sent.
    await this.pause();
    await this.#beforeStart();
    this.#listening.clear();
    this.first.startAll();
    this.journal.add({ kind: 'service', what: 'restarted' });
  }

  /** Kills and restarts one process while the others keep running. SIGKILL is sent synchronously. */
  async restartProcess(process: string): Promise<void> {
    const ended = this.first.instance.kill(process);
    this.journal.add({ kind: 'service', what: 'killed', process });
    await ended;
    this.servers.endHolds('release');
    await this.pause();
    await this.servers.expireMembers();
    this.#listening.delete(process);
    if (!this.first.instance.isRunning(process)) this.first.start(process);
    this.journal.add({ kind: 'service', what: 'restarted', process });
  }

  freeze(): void {
    this.first.instance.freeze();
    this.#isFrozen = true;
    this.journal.add({ kind: 'service', what: 'frozen' });
  }

  thaw(): void {
    this.journal.add({ kind: 'service', what: 'thawed' });
    this.#isFrozen = false;
    this.first.instance.thaw();
  }

  /**
   * Starts a second instance. With `takesOver`, Kafka treats the first one as dead: its group members and transactions
   * expire.
   */
  async startSecondInstance(takesOver: boolean): Promise<void> {
    await this.pause();
    if (takesOver) await this.#beforeStart();
    (await this.#addInstance()).startAll();
    this.journal.add({ kind: 'service', what: 'second-copy' });
  }

  async stopSecondInstance(): Promise<void> {
    const [second, members] = [this.second, this.servers.members];
    this.journal.add({ kind: 'service', what: 'second-leaves' });
    if (second) await this.#stop(second);
    for (const each of this.#instances.splice(1)) await each.close();
    await this.pause();
    if (this.servers.members >= members) await this.servers.expireMembers();
  }

  async #stop(instance: Supervisor): Promise<void> {
    let hasExited = false;
    const exited = instance.stop().then(() => (hasExited = true));
    await Promise.all([
      exited,
      this.waitWhile(() => !hasExited, timing.grace).finally(() => hasExited || instance.kill()),
    ]);
  }

  async #beforeStart(): Promise<void> {
    await this.servers.expireMembers();
    await this.servers.timeOutTransactions();
    await this.pause(0);
    this.journal.onServiceStart();
  }

  async #addInstance(): Promise<Supervisor> {
    const { launcher, service } = this.resources;
    const helpers = this.#instances[0] ? await shareHelpers(this.first.instance, this.servers) : {};
    const added = await Supervisor.prepare(launcher, service, { ...this.servers.addresses, helpers }, (exit) => {
      this.journal.exits.push({ ...exit, at: this.now });
      this.journal.add({ kind: 'exited', process: exit.process, status: exit.status });
      this.#listening.delete(exit.process);
      // We cannot tell which group members belonged to this process, so expire them all. Live members will rejoin.
      this.servers.expireMembers().catch((error: unknown) => this.fail(error));
    });
    if (this.#isClosed) await added.close();
    else this.#instances.push(added);
    await this.pause(0);
    return added;
  }
}
