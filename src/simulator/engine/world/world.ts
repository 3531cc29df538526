import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { programOf } from '../../programs/registry.ts';
import { resolveBranch } from '../../scenario/consumer-defaults.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { CustomInvariantSpec, GroupSpec } from '../../scenario/setup.ts';
import type { RunEnded } from '../../trace/end-event.ts';
import { isRebalancing } from '../../trace/group-event.ts';
import type { QueryAnswered } from '../../trace/store-event.ts';
import { OBSERVATIONS } from '../../trace/world-event.ts';
import type { ConsumerSession } from '../clients/consumer-session.ts';
import { queryInvariant } from '../expectations/custom-invariants.ts';
import { checkInvariantColumns } from '../expectations/data-invariants.ts';
import type { FaultChooser } from '../operations/pending-operation.ts';
import { Actor } from '../participants/actor.ts';
import type { ModuleRuntime, RunnableModule } from '../participants/module-runtime.ts';
import { Process } from '../participants/process.ts';
import { processVariant } from '../participants/variant.ts';
import type { Recorder } from '../recorder.ts';
import { resolveSchema } from './databases.ts';
import { describeParticipants } from './participant-info.ts';
import { Servers } from './servers.ts';

export interface WorldOptions {
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  /** Overrides the variant of the scenario's processes. */
  readonly variant: string | undefined;
  readonly server: DatabaseServer;
  readonly recorder: Recorder;
}

/** Everything that steps act on: the servers, and the participants of a scenario. */
export class World extends Servers {
  readonly options: WorldOptions;
  readonly processes = new Map<string, Process>();
  /** Null if no process runs a module. */
  modules: ModuleRuntime | null = null;
  chooseFault: FaultChooser | null = null;
  readonly #actors = new Map<string, Actor>();

  private constructor(options: WorldOptions) {
    const { scenario, branch, variant, server, recorder } = options;
    const { broker, topics } = scenario;
    const clients = describeParticipants(scenario, variant);
    super({
      recorder,
      postgres: server,
      databases: branch.databases ?? scenario.databases,
      broker,
      topics,
      groups: branch.groups,
      clients,
      observed: OBSERVATIONS,
    });
    this.options = options;
  }

  /** @throws ScenarioFailed if PostgreSQL rejects a database definition. */
  static async create(options: WorldOptions): Promise<World> {
    const world = new World({ ...options, scenario: resolveBranch(options.scenario, options.branch) });
    await world.#build();
    return world;
  }

  /** Kills the external handlers. Always call this, even if the run fails. */
  async close(): Promise<void> {
    const errors: unknown[] = [];
    for (const process of this.processes.values()) await process.host?.kill().catch((error) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  /** The timers of a module fire at the end, so a long advance is like a pause of its process. */
  override async advance(milliseconds: number): Promise<void> {
    await this.modules?.settle();
    for (const consumer of this.consumers()) consumer.finishImpliedJoin(this.now() + milliseconds);
    await super.advance(milliseconds);
    await this.modules?.settle();
  }

  /** Calls `work`; for a module, again after each of its timers. */
  runWithTimers<Result>(process: Process, work: () => Promise<Result>): Promise<Result> {
    return process.spec.module && this.modules ? this.modules.runWithTimers(process, work) : work();
  }

  participant(name: string): Actor | Process {
    return assertDefined(this.processes.get(name) ?? this.#actors.get(name), `process or actor ${name}`);
  }

  /** Whether another participant connects to the database of this participant's session. */
  sharesDatabase(name: string, session = ''): boolean {
    const database = this.participant(name).databases.get(session);
    return this.#participants().some(
      (other) => other.name !== name && [...other.databases.values()].some((candidate) => candidate === database),
    );
  }

  /** The participants that have an open transaction or wait for a reply. A standby may wait forever. */
  unfinishedParticipants(): string[] {
    const waiting = this.#participants().flatMap(({ name, waiting }) => (waiting ? [name] : []));
    const inTransaction = this.connectionsInTransaction().map(({ owner }) => owner);
    return [...new Set([...inTransaction, ...waiting])].filter((name) => !this.modules?.isStandby(name));
  }

  /**
   * Runs the invariant queries that apply at this point. Returns false if an open transaction prevents that, which
   * counts as a skip unless the run is still recovering.
   */
  async queryInvariants(point: 'step' | 'recovery' | 'end'): Promise<boolean> {
    const due = this.options.branch.customInvariants.filter(({ when }) => when !== 'eventually' || point !== 'step');
    const [openConnection] = this.connectionsInTransaction();
    // An invariant with `when` is about committed rows, whatever is still in progress.
    const runnable = due.filter(({ when }) => when || !openConnection);
    const answers = await this.#query(runnable);
    const isComplete = answers.length === due.length;
    if (!isComplete && point !== 'recovery')
      this.recorder.emit({ kind: 'step-skipped', why: 'transaction-open', subject: openConnection?.name ?? '' });
    for (const answer of answers) this.recorder.emit(answer);
    return isComplete;
  }

  /** Runs the queries of the `always` invariants if their rows may have changed. Only a violation enters the trace. */
  async checkCommits(): Promise<void> {
    const { uncheckedDatabases } = this.recorder;
    if (uncheckedDatabases.size === 0) return;
    const due = this.options.branch.customInvariants.filter(
      ({ when, scope, database }) => when === 'always' && (scope || uncheckedDatabases.has(database)),
    );
    uncheckedDatabases.clear();
    for (const answer of await this.#query(due)) if (answer.rows.length > 0) this.recorder.emit(answer);
  }

  async #query(invariants: readonly CustomInvariantSpec[]): Promise<QueryAnswered[]> {
    const answers: QueryAnswered[] = [];
    for (const invariant of invariants) {
      const answer = await queryInvariant(invariant, this.database(invariant.database));
      if (answer) answers.push(answer);
    }
    return answers;
  }

  deliverNotifications(): void {
    for (const connection of this.connections) {
      const { owner, name, session, lost } = connection;
      if (session.notifications.length === 0) continue;
      const notifications = session.notifications.splice(0);
      if (lost) continue;
      const wakes = this.processes.get(owner)?.receiveNotifications(connection, notifications) ?? false;
      for (const [index, { channel, payload }] of notifications.entries())
        this.recorder.emit({
          kind: 'notified',
          actor: owner,
          session: name,
          channel,
          payload,
          wakes: wakes && index === 0,
        });
    }
  }

  /** The event that ends the run in its current state. */
  describeEnd(): RunEnded {
    return { kind: 'run-ended', unfinished: this.unfinishedParticipants(), blocked: this.blockedSessions() };
  }

  override recordKafkaEvents(): void {
    const consumers = this.consumers();
    const events = this.takeBrokerEvents();
    // Keep cause before consequence: a member leaves, the others revoke their partitions, a new generation starts.
    for (const consumer of consumers) consumer.recordEventsUpTo('membership-lost');
    while (events[0]?.kind === 'member-removed') this.recorder.emit(assertDefined(events.shift(), 'broker event'));
    for (const consumer of consumers) consumer.recordEventsUpTo('partitions-revoked');
    for (const event of events) this.recorder.emit(event);
    for (const consumer of consumers) consumer.recordEvents();
  }

  /** Makes the active members of `group` rejoin, as after a subscription change. Those in `excluded` do not. */
  rebalance(group: string, excluded: readonly string[]): void {
    const members = this.consumers().filter(
      ({ group: { name }, owner, frozen, hasFailed }) =>
        name === group && !excluded.includes(owner) && !frozen && !hasFailed,
    );
    for (const consumer of members) consumer.forceRejoin();
    this.recordKafkaEvents();
  }

  /** Advances the clock until every process in a consumer group has its assignment, up to a limit. */
  async settleGroups(): Promise<void> {
    const limit = this.now() + limits.settlingMilliseconds;
    const memberStates = () =>
      [...this.processes.values()].flatMap(({ consumer }) => consumer?.client.membershipState ?? []);
    for (;;) {
      const due = this.network.nextInstant(limit);
      // With the consumer group protocol, a member with some partitions may be waiting for more.
      const groups = [...this.recorder.monitor.world.memberships.values()];
      const isReconciling = groups.some((group) => group.protocol && isRebalancing(group));
      const isSettled = !isReconciling && memberStates().every((state) => state === 'stable');
      if (isSettled || due === null || this.broker.outages.isDown) return;
      await this.advance(Math.max(0, due - this.now()));
    }
  }

  override consumers(): ConsumerSession[] {
    return this.#participants().flatMap(({ consumer }) => consumer ?? []);
  }

  /** The processes that a step has not stopped, and that do not wait for their first start. */
  deployedProcesses(): Process[] {
    return [...this.processes.values()].filter(({ isShutDown }) => !isShutDown);
  }

  #participants(): (Process | Actor)[] {
    return [...this.processes.values(), ...this.#actors.values()];
  }

  async #build(): Promise<void> {
    const { scenario, branch, variant } = this.options;
    const created = await this.createStores((spec) => resolveSchema(spec, scenario.processes, variant));
    const infos = created.map(({ info }) => info);
    for (const invariant of branch.dataInvariants) checkInvariantColumns(invariant, infos);
    this.beginTrace(created);
    const groupOf = (name: string | undefined): GroupSpec | null =>
      branch.groups.find((group) => group.name === name) ?? null;
    for (const spec of scenario.processes) {
      const database = spec.database === null ? null : this.database(spec.database);
      const parameters = [this, spec, processVariant(spec, variant), groupOf(spec.consumer?.group), database] as const;
      if (spec.module) this.modules ??= (spec.module as RunnableModule<World>).createRuntime(this);
      const process = (spec.module && this.modules?.createProcess(...parameters)) ?? new Process(...parameters);
      this.processes.set(spec.name, process);
      if (database && programOf(spec).ports.includes('changes')) this.slots.create(spec.name, database.name);
    }
    for (const spec of scenario.actors) {
      const databases = Object.entries(spec.sessions).map(
        ([session, database]) => [session, this.database(database)] as const,
      );
      this.#actors.set(spec.name, new Actor(this, spec, new Map(databases), groupOf(spec.consumer?.group)));
    }
    for (const process of this.processes.values()) {
      if (process.spec.isAbsent) process.isShutDown = true;
      else process.start({ hasBeenRunning: true });
    }
    for (const actor of this.#actors.values()) actor.start();
  }
}
