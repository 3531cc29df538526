import { present } from '../../base/assert.js';
import { limits } from '../../base/limits.js';
import { type Instant, scenarioStart } from '../../base/time.js';
import { Cluster } from '../../kafka/broker/cluster.js';
import type { Database, DatabaseServer, Session } from '../../postgres/database.js';
import { programOf } from '../../programs/registry.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';
import type { GroupSpec } from '../../scenario/setup.js';
import type { StepEnded } from '../../trace/event.js';
import type { RowsCommitted } from '../../trace/store-event.js';
import { Connection } from '../clients/connection.js';
import type { ConsumerSession } from '../clients/consumer-session.js';
import { queryInvariant } from '../expectations/custom-invariants.js';
import { checkInvariantColumns } from '../expectations/data-invariants.js';
import { DriverSessions } from '../own-program/driver-sessions.js';
import { Actor } from '../participants/actor.js';
import { Process } from '../participants/process.js';
import type { ProcessWorld } from '../participants/process-ports.js';
import { variantOf } from '../participants/variant.js';
import type { Recorder } from '../recorder.js';
import { Broker } from './broker.js';
import { takeClusterEvents } from './cluster-events.js';
import { compareTables } from './compare-tables.js';
import { createDatabase } from './databases.js';
import { InFlight } from './in-flight.js';
import { commitInitialOffsets } from './initial-offsets.js';
import { appendInitialRecords } from './initial-records.js';
import { LockWaits } from './lock-waits.js';
import { Replication } from './replication.js';
import { Slots } from './slots.js';
import { fireTimeouts, nextTimeout } from './timeouts.js';
import { worldBeganEvent } from './world-began.js';

export interface WorldOptions {
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  /** Overrides the variant of the scenario's processes. */
  readonly variant: string | undefined;
  readonly server: DatabaseServer;
  readonly recorder: Recorder;
}

/** Everything that steps act on: the databases, Kafka, the virtual clock and the participants. */
export class World implements ProcessWorld {
  readonly cluster: Cluster;
  readonly broker = new Broker();
  readonly inFlight = new InFlight();
  readonly lockWaits = new LockWaits();
  readonly driverSessions: DriverSessions = new DriverSessions(this);
  readonly replication: Replication;
  readonly slots: Slots;
  readonly processes = new Map<string, Process>();
  readonly #actors = new Map<string, Actor>();
  readonly #databases = new Map<string, Database>();
  readonly #connections = new Set<Connection>();
  #clock: Instant = scenarioStart;
  #idCount = 0;

  private constructor(readonly options: WorldOptions) {
    this.cluster = new Cluster(options.scenario.broker, this.#clock);
    const emit = (committed: RowsCommitted) => options.recorder.emit(committed);
    this.replication = new Replication(() => this.#clock, emit);
    this.slots = new Slots(options.recorder);
  }

  /** @throws ScenarioFailed if PostgreSQL rejects a database definition. */
  static async create(options: WorldOptions): Promise<World> {
    const world = new World(options);
    await world.#build();
    return world;
  }

  /** Kills the own programs. Call it however the run ends. */
  async close(): Promise<void> {
    const errors: unknown[] = [];
    for (const process of this.processes.values()) await process.host?.kill().catch((error) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  get recorder(): Recorder {
    return this.options.recorder;
  }

  now(): Instant {
    return this.#clock;
  }

  /**
   * Advances the clock, stopping at each replica replay, delayed message, session timeout and Kafka timer. A sender that
   * one of them unblocks continues at that time. The caller resumes those that are unblocked at the end.
   */
  async advance(milliseconds: number): Promise<void> {
    const end = this.#clock + milliseconds;
    for (;;) {
      if (this.#clock < end) await this.lockWaits.resumeSenders();
      // Find the earliest timer: each call looks only up to the earliest one found so far.
      let due = this.replication.nextInstant(end);
      due = this.inFlight.nextInstant(due ?? end) ?? due;
      due = nextTimeout(this.#connections, due ?? end) ?? due;
      due = this.cluster.nextInstant(due ?? end) ?? due;
      if (due === null) break;
      this.#setClock(Math.max(due, this.#clock));
      this.cluster.tick(this.#clock);
      this.recordKafkaEvents();
      await this.replication.replayDue();
      await this.inFlight.deliverDue(due);
      await fireTimeouts(this, this.#connections);
    }
    // A program that has continued meanwhile may have slept past the end.
    this.#setClock(Math.max(end, this.#clock));
    // Send the heartbeats due by now, before a later step changes the replies that they would get.
    this.cluster.tick(this.#clock);
  }

  get idCount(): number {
    return this.#idCount;
  }

  /** A deterministic id in the format of a version 4 UUID. */
  newId(): string {
    const id = (++this.#idCount).toString(16).padStart(12, '0');
    return `00000000-0000-4000-8000-${id}`;
  }

  participant(name: string): Actor | Process {
    return present(this.processes.get(name) ?? this.#actors.get(name), `process or actor ${name}`);
  }

  connect(database: Database, owner: string, name = owner, session?: Session): Connection {
    const connection = new Connection(database, owner, name, this.lockWaits, session);
    this.#connections.add(connection);
    return connection;
  }

  /** The uncommitted changes of every open transaction. */
  async uncommitted(): Promise<StepEnded['uncommitted']> {
    const open: StepEnded['uncommitted'][number][] = [];
    for (const connection of this.#connectionsInTransaction()) {
      const { database, name } = connection;
      const changes = await connection.uncommitted();
      if (!connection.blocked) this.recorder.sessions?.setRows(connection, changes);
      open.push({ database: database.name, session: name, changes });
    }
    return open;
  }

  /** The participants that have an open transaction or wait for a reply. */
  unfinishedParticipants(): string[] {
    const waiting = [...this.processes.values(), ...this.#actors.values()].filter(({ waiting }) => waiting);
    return [
      ...new Set([...this.#connectionsInTransaction().map(({ owner }) => owner), ...waiting.map(({ name }) => name)]),
    ];
  }

  /** Lets a participant continue if a message that has just arrived has ended its wait for a lock. */
  async resumeIfUnblocked(name: string): Promise<void> {
    const isUnblocked = ({ owner, session }: Connection) => owner === name && this.lockWaits.hasResult(session);
    if ([...this.#connections].some(isUnblocked)) await this.lockWaits.resumeSenders();
  }

  /** The sessions that wait for a lock. */
  blockedSessions(): string[] {
    return [...this.#connections].filter(({ blocked }) => blocked).map(({ name }) => name);
  }

  /** Runs the scenario's invariant queries. Records a skip and returns false if an open transaction prevents that. */
  async queryInvariants(): Promise<boolean> {
    const { customInvariants } = this.options.branch;
    const [open] = this.#connectionsInTransaction();
    if (open && customInvariants.length > 0) {
      this.recorder.emit({ kind: 'step-skipped', why: 'transaction-open', subject: open.name });
      return false;
    }
    for (const invariant of customInvariants) {
      const database = present(this.#databases.get(invariant.database), `database ${invariant.database}`);
      this.recorder.emit(await queryInvariant(invariant, database));
    }
    return true;
  }

  /** Asserts that the trace and PostgreSQL agree on every table. */
  async verifyTables(): Promise<void> {
    for (const database of this.#databases.values()) {
      await compareTables(database, this.recorder.monitor.world);
    }
  }

  recordKafkaEvents(): void {
    const consumers = this.#consumers();
    const isParticipant = (name: string) => this.processes.has(name) || this.#actors.has(name);
    const events = [...takeClusterEvents(this.cluster, isParticipant)];
    // Keep cause before consequence: a member leaves, the others revoke their partitions, a new generation starts.
    for (const consumer of consumers) consumer.recordEventsUpTo('membership-lost');
    while (events[0]?.kind === 'member-removed') this.recorder.emit(present(events.shift(), 'cluster event'));
    for (const consumer of consumers) consumer.recordEventsUpTo('partitions-revoked');
    for (const each of events) this.recorder.emit(each);
    for (const consumer of consumers) consumer.recordEvents();
  }

  /** Makes the active members of `group` rejoin, as after a subscription change. Those in `without` do not. */
  rebalance(group: string, without: readonly string[]): void {
    const members = this.#consumers().filter(
      ({ group: { name }, owner, frozen, hasFailed }) =>
        name === group && !without.includes(owner) && !frozen && !hasFailed,
    );
    for (const consumer of members) {
      consumer.client.changeMetadata();
      consumer.client.pollAndWait(this.#clock);
    }
    this.recordKafkaEvents();
  }

  /** Advances the clock until every process in a consumer group has its assignment, up to a limit. */
  async settleGroups(): Promise<void> {
    const limit = this.#clock + limits.settlingMilliseconds;
    const memberStates = () =>
      [...this.processes.values()].flatMap(({ consumer }) => consumer?.client.membershipState ?? []);
    const unsettled = () => memberStates().some((state) => state !== 'stable');
    for (
      let due = this.cluster.nextInstant(limit);
      unsettled() && due !== null;
      due = this.cluster.nextInstant(limit)
    ) {
      await this.advance(Math.max(0, due - this.#clock));
    }
  }

  #consumers(): ConsumerSession[] {
    return [...this.processes.values(), ...this.#actors.values()].flatMap(({ consumer }) => consumer ?? []);
  }

  #connectionsInTransaction(): Connection[] {
    for (const connection of this.#connections) if (connection.sessionEnded) this.#connections.delete(connection);
    return [...this.#connections].filter(({ inTransaction }) => inTransaction);
  }

  #setClock(instant: Instant): void {
    this.#clock = instant;
    this.options.server.setClock(instant);
    this.recorder.emit({ kind: 'clock-advanced', clock: instant });
  }

  async #build(): Promise<void> {
    const { scenario, branch, server, recorder, variant } = this.options;
    await server.reset();
    for (const { name, partitions, config } of scenario.topics) this.cluster.createTopic(name, partitions, config);
    const created = [];
    for (const spec of scenario.databases) {
      const { database, info, rows } = await createDatabase(
        spec,
        scenario.processes,
        variant,
        server,
        this.replication,
      );
      this.#databases.set(spec.name, database);
      created.push({ info, rows });
    }
    const infos = created.map(({ info }) => info);
    for (const invariant of branch.dataInvariants) checkInvariantColumns(invariant, infos);
    recorder.emit(worldBeganEvent(scenario, branch, variant, this.#clock, infos));
    appendInitialRecords(this, scenario.topics);
    for (const { rows } of created) if (rows.changes.length > 0) recorder.emit(rows);
    commitInitialOffsets(this, branch);
    const groupOf = (name: string | undefined): GroupSpec | null =>
      branch.groups.find((group) => group.name === name) ?? null;
    for (const spec of scenario.processes) {
      const { database: name } = spec;
      const database = name === null ? null : present(this.#databases.get(name), `database ${name}`);
      const process = new Process(this, spec, variantOf(spec, variant), groupOf(spec.consumer?.group), database);
      this.processes.set(spec.name, process);
      if (database && programOf(spec).ports.includes('changes')) this.slots.create(spec.name, database.name);
    }
    for (const spec of scenario.actors) {
      const databases = Object.entries(spec.sessions).map(
        ([session, database]) => [session, present(this.#databases.get(database), `database ${database}`)] as const,
      );
      this.#actors.set(spec.name, new Actor(this, spec, new Map(databases), groupOf(spec.consumer?.group)));
    }
    for (const process of this.processes.values()) process.start();
    for (const actor of this.#actors.values()) actor.start();
  }
}
