import { isDeepStrictEqual } from 'node:util';
import { assertDefined } from '../../common/base/assert.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import { PeriodicRows } from '../model/periodic-rows.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { type State, withoutRows } from '../model/state.ts';
import { timing } from '../model/timing.ts';
import type { Input, Service } from '../service-file/service.ts';
import { Client } from './client.ts';
import { startHelpers } from './helpers.ts';
import { Instances } from './instances.ts';
import { Journal } from './journal.ts';
import { findMissingConnection, type ReadinessProblem } from './readiness.ts';
import type { Reply } from './reply.ts';
import { Servers, type SharedResources } from './servers.ts';
import { ServiceClock } from './service-clock.ts';
import { SessionExpiry } from './session-expiry.ts';
import { setUp } from './set-up.ts';
import type { Subscriptions } from './subscriptions.ts';
import { type Exit, findCrashLoop, type Supervisor } from './supervisor.ts';

const logLines = 12;
const suspensionCheckInterval = 100;

/** Runs the service against a dedicated set of servers, for one schedule or for several in sequence. */
export class Harness {
  readonly resources: SharedResources;
  readonly checker: StateChecker;
  readonly subscriptions: Subscriptions;
  readonly journal: Journal;
  readonly servers: Servers;
  readonly client: Client;
  readonly instances: Instances = new Instances(this);
  readonly sessionExpiry = new SessionExpiry(() => this.servers.cluster);
  /** Whether an earlier schedule already used this harness. */
  isReused = false;
  readonly #failure = new AbortController();
  #cachedState: { state: State; fingerprint: string; version: number; at: number } | null = null;
  readonly #clock: ServiceClock;
  #suspensionCheck: NodeJS.Timeout | undefined;
  #isWatching = false;
  #isClosed = false;

  constructor(resources: SharedResources, checker: StateChecker, subscriptions: Subscriptions) {
    this.resources = resources;
    this.checker = checker;
    this.subscriptions = subscriptions;
    this.#clock = new ServiceClock(resources.clock);
    this.journal = new Journal(this.#clock, new PeriodicRows(resources.periodicRules));
    this.servers = new Servers(resources, this.journal, (error) => this.fail(error));
    this.client = new Client(this.servers);
  }

  /** Opens the servers, runs the setup, calls `use`, and then shuts everything down. */
  static with<Result>(
    resources: SharedResources,
    checker: StateChecker,
    subscriptions: Subscriptions,
    use: (harness: Harness) => Promise<Result>,
    beforeClose?: (harness: Harness) => Promise<void>,
  ) {
    const harness = new Harness(resources, checker, subscriptions);
    return harness
      .run(() => harness.open().then(() => use(harness)))
      .finally(() => beforeClose?.(harness))
      .finally(() => harness.close());
  }

  async open(): Promise<void> {
    this.resources.signal.throwIfAborted();
    await this.servers.open();
    const first = await this.instances.add();
    this.#suspensionCheck = setInterval(() => {
      const isSuspended = this.instances.all.some(({ instance }) => instance.isSuspended());
      this.#clock.setSuspended(isSuspended);
      if (isSuspended) this.sessionExpiry.renew();
    }, suspensionCheckInterval);
    await startHelpers(first.instance, this.servers, () => this.pause());
    await setUp(first, this.servers);
  }

  /** Runs `work`, and attaches the last lines of the service log and its connections to any setup error that it throws. */
  run<Result>(work: () => Promise<Result>): Promise<Result> {
    return work().catch((error: unknown) => {
      if (!(error instanceof CannotVerify) || error.setupError.kind === 'helper-failed') throw error;
      const { log } = error;
      // Whatever else went wrong follows from a connection that the service could not open.
      const { failedHandshake } = this.journal.connections;
      const setupError = failedHandshake ? ({ kind: 'refused', ...failedHandshake } as const) : error.setupError;
      const connectedTo = this.journal.connections.listServers(setupError, this.service);
      throw new CannotVerify(setupError, log.length > 0 ? log : this.log(), connectedTo);
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#suspensionCheck);
    await this.instances.close().finally(() => this.servers.close());
  }

  get service(): Service {
    return this.resources.service;
  }

  get now(): number {
    return this.#clock.now();
  }

  get second(): Supervisor | undefined {
    return this.instances.second;
  }

  get first(): Supervisor {
    return this.instances.first;
  }

  /**
   * Returns the last lines of the service log. Consecutive duplicates are collapsed, so that a poller does not crowd
   * out other lines.
   */
  log(): string[] {
    const lines = this.instances.all[0]?.instance.log(Number.POSITIVE_INFINITY) ?? [];
    return lines.filter((line, at) => line !== lines[at - 1]).slice(-logLines);
  }

  /** Fails the run: the next `pause` call throws this error. */
  fail(error: unknown): void {
    this.#failure.abort(error);
  }

  /** Sleeps. All waits use this method, so that Ctrl-C, the time budget or a failure can interrupt them. */
  async pause(milliseconds: number = timing.tick): Promise<void> {
    await this.resources.clock.sleep(milliseconds);
    this.journal.recordPoll(milliseconds);
    this.#throwIfEnded();
  }

  #throwIfEnded(): void {
    this.resources.signal.throwIfAborted();
    this.#failure.signal.throwIfAborted();
    if (this.#isClosed) throw new Error('the schedule has ended');
  }

  /**
   * Waits while the condition holds, and returns what ended the wait. `timeout` is measured in `Journal.observedTime`.
   */
  async waitWhile(condition: () => boolean | Promise<boolean>, timeout: number): Promise<'event' | 'timeout'> {
    const { journal } = this;
    journal.recordPoll(timing.tick);
    const deadline = journal.observedTime + timeout;
    while (await condition()) {
      if (journal.observedTime >= deadline) return 'timeout';
      await this.pause();
    }
    return 'event';
  }

  /** Like `pause`, but measures the time in `Journal.observedTime` and checks for an interruption at every tick. */
  waitFor(milliseconds: number): Promise<unknown> {
    return this.waitWhile(() => true, milliseconds);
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
      return this.instances.isFrozen;
    };
    const storedTables = (await servers.database?.tables(mayBeLocked)) ?? [];
    const decodedTables = servers.registry?.decodeTables(storedTables) ?? storedTables;
    const tables = withoutRows(journal.periodicRows.filterTables(decodedTables), journal.leftovers);
    const { calls, deleted, period } = journal;
    const contents = { tables, records: [...journal.kafka.records], calls: [...calls], deleted: [...deleted] };
    // Most reads find nothing new, and comparing a state costs much more than this check.
    const cached = this.#cachedState;
    if (cached && this.#isWatching && isDeepStrictEqual(cached.state, { ...contents, period })) {
      this.#cachedState = { ...cached, version, at: this.now };
      return cached.state;
    }
    const fingerprint = this.checker.fingerprint({ ...contents, period });
    if (fingerprint !== this.#cachedState?.fingerprint) journal.markActive();
    // No commit is reported for a table without our trigger.
    if (fingerprint !== this.#cachedState?.fingerprint || !this.#isWatching) period.to = Date.now();
    const state = { ...contents, period: { ...period } };
    this.#cachedState = { state, fingerprint, version, at: this.now };
    return state;
  }

  /** The tables as they were last read. */
  get latestTables(): State['tables'] {
    return this.#cachedState?.state.tables ?? [];
  }

  async watchTables(): Promise<void> {
    this.#isWatching = true;
    this.servers.hasNewTables = false;
    await this.servers.database?.watch();
  }

  /** Whether any of the service's statements could see our triggers in the catalog. */
  async hasExposedTriggers(): Promise<boolean> {
    for (const text of this.journal.statementTimes.keys())
      if (await this.servers.database?.exposesTriggersTo(text)) return true;
    return false;
  }

  /** Returns the first unmet readiness condition, or null if the service can accept input. */
  async readinessProblem(): Promise<ReadinessProblem | null> {
    const isRunning = this.instances.all.every((supervisor) => supervisor.isRunning);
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
  sendInput(index: number, { isRepeat = false, to = this.first } = {}): Promise<Reply | null> {
    return this.sendCopy({ index, isRepeat }, assertDefined(this.service.input[index], 'input'), to);
  }

  /** Like {@link sendInput}, but sends `input` in place of the service file's. */
  async sendCopy(
    label: { readonly index: number; readonly isRepeat: boolean; readonly copy?: number },
    input: Input,
    to = this.first,
  ): Promise<Reply | null> {
    const { index } = label;
    if (!this.client.canSend(input)) return { status: null, body: '' };
    const toSecond = input.kind !== 'send' && to !== this.first;
    this.journal.add({ kind: 'input', ...label, ...(toSecond && { toSecond }) });
    const reply = await this.client.send(input, to.instance);
    if (reply) this.journal.add({ kind: 'response', index, ...reply });
    this.journal.markActive();
    await this.pause(0);
    return reply;
  }
}
