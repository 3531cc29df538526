import { assertDefined } from '../../../common/base/assert.ts';
import { type Instant, scenarioStart } from '../../../common/base/time.ts';
import type { PostgresState } from '../../../common/model/names.ts';
import { Broker } from '../../../servers/kafka/broker/broker.ts';
import { Network } from '../../../servers/kafka/network.ts';
import type { Database, DatabaseServer, Session } from '../../../servers/postgres/database.ts';
import type { ConfigValues, DatabaseSpec, GroupSpec, TopicSpec } from '../../scenario/setup.ts';
import type { Observation, ParticipantInfo, StepEnded, TraceEvent } from '../../trace/event.ts';
import { OBSERVATIONS } from '../../trace/world-event.ts';
import { Connection, serverShutdown } from '../clients/connection.ts';
import { DriverSessions } from '../external-handler/driver-sessions.ts';
import type { ProcessWorld } from '../participants/process-ports.ts';
import type { Recorder } from '../recorder.ts';
import { takeBrokerEvents } from './broker-events.ts';
import { compareTables } from './compare-tables.ts';
import { type CreatedDatabase, createDatabase, type Definition, resolveSchema } from './databases.ts';
import { InFlightMessages } from './in-flight.ts';
import { commitInitialOffsets } from './initial-offsets.ts';
import { appendInitialRecords } from './initial-records.ts';
import type { GroupClient } from './kafka-world.ts';
import { LockWaits } from './lock-waits.ts';
import { topicInfo } from './participant-info.ts';
import { ReplicaEvents } from './replica-events.ts';
import { Replication } from './replication.ts';
import { Slots } from './slots.ts';
import { fireTimeouts, nextTimeout } from './timeouts.ts';
import { WaitingCalls } from './waiting-calls.ts';

/** Measuring the memory costs a system call. */
const eventsPerMemoryCheck = 500;

export interface ServerSetup {
  readonly recorder: Recorder;
  /** The PostgreSQL server, which is reset on start. Omit it to run only Kafka. */
  readonly postgres?: DatabaseServer;
  readonly databases?: readonly DatabaseSpec[];
  readonly broker?: ConfigValues;
  readonly topics?: readonly TopicSpec[];
  readonly groups?: readonly GroupSpec[];
  /** The clients that the trace and the invariants know by name. A Kafka client's id is its name. */
  readonly clients?: readonly ParticipantInfo[];
  /** What the caller records about the clients. By default, the trace contains only server events. */
  readonly observed?: readonly Observation[];
}

/**
 * PostgreSQL, Kafka, the virtual clock and the recorder. They are independent of any scenario; the caller supplies the
 * clients.
 */
export class Servers implements ProcessWorld {
  readonly recorder: Recorder;
  readonly broker: Broker;
  readonly network: Network;
  readonly inFlight: InFlightMessages = new InFlightMessages(() => this.waitingCalls.proceed());
  readonly lockWaits = new LockWaits(() => this.now());
  readonly waitingCalls = new WaitingCalls();
  readonly driverSessions: DriverSessions = new DriverSessions(this);
  readonly replication: Replication;
  readonly slots: Slots;
  readonly #setup: ServerSetup;
  readonly #databases = new Map<string, Database>();
  readonly #connections = new Set<Connection>();
  #clock: Instant = scenarioStart;
  #idCount = 0;
  #eventsAtMemoryCheck = 0;
  #postgresState: PostgresState = 'up';

  protected constructor(setup: ServerSetup) {
    this.#setup = setup;
    this.recorder = setup.recorder;
    // Steps and reports number the brokers from 1.
    this.broker = new Broker({ ...setup.broker, 'node.id': 1 }, this.#clock, (record) =>
      this.recorder.eventIdOf(record),
    );
    this.network = new Network(this.broker, this.#clock);
    this.replication = new Replication(
      () => this.#clock,
      (committed) => this.recorder.emit(committed),
    );
    this.slots = new Slots(this.recorder);
  }

  /** @throws ScenarioFailed if PostgreSQL rejects a database definition. */
  static async start(setup: ServerSetup): Promise<Servers> {
    const servers = new Servers(setup);
    servers.beginTrace(await servers.createStores((spec) => resolveSchema(spec, [], undefined)));
    return servers;
  }

  database(name: string): Database {
    return assertDefined(this.#databases.get(name), `database ${name}`);
  }

  isSpread(topic: string): boolean {
    return this.#setup.topics?.some(({ name, spread }) => name === topic && spread) ?? false;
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
      const due = this.#nextTimer(end);
      if (due === null) break;
      this.#setClock(Math.max(due, this.#clock));
      this.network.tick(this.#clock);
      this.recordKafkaEvents();
      await this.replication.replayDue();
      await this.inFlight.deliverDue(due);
      await this.waitingCalls.proceed();
      await fireTimeouts(this, this.#connections);
    }
    // A program that has continued meanwhile may have slept past the end.
    this.#setClock(Math.max(end, this.#clock));
    // Send the heartbeats due by now, before a later step changes the replies that they would get.
    this.network.tick(this.#clock);
  }

  /**
   * The watchdog measures only while a statement runs, but Kafka's logs and the trace grow without SQL too.
   * @throws LimitExceeded
   */
  checkMemory(): void {
    const { length } = this.recorder.events;
    if (length - this.#eventsAtMemoryCheck < eventsPerMemoryCheck) return;
    this.#eventsAtMemoryCheck = length;
    this.#setup.postgres?.checkMemory?.();
  }

  /** Delivers the messages in flight. No step can end an outage after this, so the calls that wait for one time out. */
  async finishRequests(): Promise<void> {
    await this.inFlight.deliverAll();
    await this.waitingCalls.giveUp();
    await this.lockWaits.resumeSenders();
  }

  get idCount(): number {
    return this.#idCount;
  }

  /** A deterministic id in the format of a version 4 UUID. */
  newId(): string {
    const id = (++this.#idCount).toString(16).padStart(12, '0');
    return `00000000-0000-4000-8000-${id}`;
  }

  connect(database: Database, owner: string, name = owner, session?: Session): Connection {
    const connection = new Connection(database, owner, name, this.lockWaits, session);
    this.#connections.add(connection);
    return connection;
  }

  get postgresState(): PostgresState {
    return this.#postgresState;
  }

  /** Any state but `up` ends every session. Those that wait for a lock end first, or they would get it and commit. */
  async setPostgresState(state: PostgresState): Promise<void> {
    this.#postgresState = state;
    if (state === 'up') return;
    for (;;) {
      const open = [...this.#connections].filter(({ sessionEnded }) => !sessionEnded);
      const connection = open.find(({ blocked }) => blocked) ?? open[0];
      if (!connection) return;
      await connection.kill(serverShutdown);
      this.lockWaits.recordResults();
      this.recorder.emit({ kind: 'session-ended', actor: connection.owner, session: connection.ownSessionName });
    }
  }

  /** The uncommitted changes of every open transaction. */
  async uncommitted(): Promise<StepEnded['uncommitted']> {
    const open: StepEnded['uncommitted'][number][] = [];
    for (const connection of this.connectionsInTransaction()) {
      const { database, name } = connection;
      const changes = await connection.uncommitted();
      if (!connection.blocked) this.recorder.sessions?.setRows(connection, changes);
      open.push({ database: database.name, session: name, changes });
    }
    return open;
  }

  /** Resumes a participant if a message that just arrived ended its lock wait. */
  async resumeIfUnblocked(name: string): Promise<void> {
    const isUnblocked = ({ owner, session }: Connection) => owner === name && this.lockWaits.hasResult(session);
    if ([...this.#connections].some(isUnblocked)) await this.lockWaits.resumeSenders();
  }

  /** The sessions that wait for a lock. */
  blockedSessions(): string[] {
    return [...this.#connections].filter(({ blocked }) => blocked).map(({ name }) => name);
  }

  /** Asserts that the trace and PostgreSQL agree on every table. */
  async verifyTables(): Promise<void> {
    for (const database of this.#databases.values()) {
      await compareTables(database, this.recorder.monitor.world);
    }
  }

  /** The simulated clients. The caller's own clients are not among them. */
  consumers(): readonly GroupClient[] {
    return [];
  }

  recordKafkaEvents(): void {
    for (const event of this.takeBrokerEvents()) this.recorder.emit(event);
  }

  protected takeBrokerEvents(): TraceEvent[] {
    return takeBrokerEvents(this.broker, this.recorder.monitor.world);
  }

  protected async createStores(definitionOf: (spec: DatabaseSpec) => Definition): Promise<CreatedDatabase[]> {
    const { postgres, topics = [], databases = [] } = this.#setup;
    await postgres?.reset();
    for (const { name, partitions, config, replicas } of topics)
      this.broker.createTopic(name, partitions, config, this.#clock, replicas);
    const isOnly = databases.length === 1;
    const roleAssignments: (() => Promise<CreatedDatabase>)[] = [];
    const created: CreatedDatabase[] = [];
    for (const spec of databases)
      roleAssignments.push(
        await createDatabase(spec, definitionOf(spec), assertDefined(postgres, 'PostgreSQL'), this.replication, isOnly),
      );
    for (const assignRoles of roleAssignments) created.push(await assignRoles());
    for (const { database } of created) this.#databases.set(database.name, database);
    return created;
  }

  /** Records the initial state: what exists, then the records, rows and offsets in it. */
  protected beginTrace(created: readonly CreatedDatabase[]): void {
    const { topics = [], groups = [], clients = [], observed = [] } = this.#setup;
    const unobserved = OBSERVATIONS.filter((observation) => !observed.includes(observation));
    this.recorder.emit({
      kind: 'world-began',
      clock: this.#clock,
      databases: created.map(({ info }) => info),
      topics: topics.map(topicInfo),
      groups: groups.map(({ committed, ...group }) => group),
      processes: clients,
      ...(unobserved.length > 0 && { unobserved }),
    });
    const replicas = new ReplicaEvents(this.broker, this.recorder.monitor.world);
    for (const topic of topics) if (topic.replicas) replicas.touchTopic(topic.name);
    for (const event of replicas.remainingChanges()) this.recorder.emit(event);
    appendInitialRecords(this, topics);
    for (const { rows } of created) if (rows.changes.length > 0) this.recorder.emit(rows);
    commitInitialOffsets(this, groups);
  }

  protected get connections(): ReadonlySet<Connection> {
    return this.#connections;
  }

  protected connectionsInTransaction(): Connection[] {
    for (const connection of this.#connections) if (connection.sessionEnded) this.#connections.delete(connection);
    return [...this.#connections].filter(({ inTransaction }) => inTransaction);
  }

  /** The time of the earliest timer of any kind; null if none is due by `limit`. */
  #nextTimer(limit: Instant): Instant | null {
    let earliest: Instant | null = null;
    const finders = [
      (until: Instant) => this.replication.nextInstant(until),
      (until: Instant) => this.inFlight.nextInstant(until),
      (until: Instant) => this.waitingCalls.nextInstant(until),
      (until: Instant) => nextTimeout(this.#connections, until),
      (until: Instant) => this.network.nextInstant(until),
    ];
    for (const findTimer of finders) {
      const instant = findTimer(earliest ?? limit);
      if (instant !== null) earliest = instant;
    }
    return earliest;
  }

  #setClock(instant: Instant): void {
    this.#clock = instant;
    this.#setup.postgres?.setClock(instant);
    this.recorder.emit({ kind: 'clock-advanced', clock: instant });
  }
}
