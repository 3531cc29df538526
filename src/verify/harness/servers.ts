import { assertDefined } from '../../common/base/assert.ts';
import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import { Broker } from '../../servers/kafka/broker/broker.ts';
import { ArmedFaults } from '../../servers/wire/armed-faults.ts';
import type { Address, Cluster } from '../../servers/wire/kafka/cluster.ts';
import { forwardedCluster } from '../../servers/wire/kafka/forward/forwarded-cluster.ts';
import { InternalClient } from '../../servers/wire/kafka/internal-client.ts';
import { type KafkaPort, openKafkaPort } from '../../servers/wire/kafka/port.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';
import { simulatedCluster } from '../../servers/wire/kafka/simulated/simulated-cluster.ts';
import { openPostgresProxy, type PostgresProxy } from '../../servers/wire/postgres-proxy/proxy.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { StatementWatcher } from '../../servers/wire/postgres-proxy/statements.ts';
import type { RegistryProblem } from '../../servers/wire/registry/api.ts';
import type { DatabaseGroup } from '../database/database-group.ts';
import type { Databases } from '../database/databases.ts';
import type { Addresses } from '../launch/addresses.ts';
import { addressValues } from '../launch/addresses.ts';
import { planRoutes } from '../launch/routes.ts';
import type { ServiceLauncher } from '../launch/service-launcher.ts';
import type { Clock } from '../model/clock.ts';
import type { PeriodicRule } from '../model/periodic-rows.ts';
import type { UndecodedRecords } from '../model/result.ts';
import { CannotVerify, type RejectedRequest } from '../model/setup-error.ts';
import type { Call } from '../model/state.ts';
import type { Service } from '../service-file/service.ts';
import { openClientPort } from './client-port.ts';
import { Gate } from './gate.ts';
import type { Journal } from './journal.ts';
import type { Registry } from './registry.ts';
import { isFromService, ServerEvents } from './server-events.ts';
import { type CallRule, openStub, type StubOwner } from './stub-server.ts';
import { type LagRule, watchedCluster } from './watched-cluster.ts';

/** The resources shared by all schedules of a verification. */
export interface SharedResources {
  readonly service: Service;
  readonly launcher: ServiceLauncher;
  /**
   * The SQL files at the start of the setup are already applied to `template`. Null for a service without a database.
   */
  readonly postgres: { readonly databases: Databases; readonly template: DatabaseGroup } | null;
  readonly realKafka: Address | null;
  readonly signal: AbortSignal;
  readonly clock: Clock;
  /** Set in a baseline run, where no fault can interrupt a connection. */
  readonly isBaseline?: true;
  /** The first offset of the topics that we create. Defaults to 0. */
  readonly firstOffset?: number;
  /** The rows of periodic jobs, which are neither compared nor given faults. */
  readonly periodicRules?: readonly PeriodicRule[];
  /** Set if the service became ready without a database login, although its file does not say `connects: later`. */
  readonly assumesLazyLogin?: true;
  /** Called for each request that one of our servers rejects. */
  onRejected(refused: RejectedRequest): void;
  onUndecoded?(records: UndecodedRecords): void;
  onOutsideCalls?(calls: OutsideCalls): void;
  /** Called when a command prints an error that file protection may have caused. */
  onOverlayError?(line: string): void;
}

const maxShiftedPartitions = 32;

/** Groups form without delays, and short session timeouts are allowed. */
const brokerSettings = {
  'group.initial.rebalance.delay.ms': 0,
  'group.min.session.timeout.ms': 1,
  'group.consumer.assignment.interval.ms': 0,
  'group.consumer.heartbeat.interval.ms': 500,
};

/** The databases, Kafka cluster, schema registry and HTTP stubs for one schedule. They record their events in the journal. */
export class Servers {
  readonly resources: SharedResources;
  readonly journal: Journal;
  readonly fail: (error: unknown) => void;
  database: DatabaseGroup | null = null;
  proxy: PostgresProxy | null = null;
  registry: Registry | null = null;
  port!: KafkaPort;
  client!: InternalClient;
  addresses!: Addresses;
  readonly callFaults = new ArmedFaults<CallRule, Call>(() => true);
  /** The callback to invoke when each fault rule fires. For a PostgreSQL error it receives the SQLSTATE. */
  readonly onFired = new WeakMap<object, (sqlState?: string) => void>();
  /** The watchers are consulted in order, until one returns a fault for the statement or login. */
  readonly watchers: Partial<StatementWatcher>[] = [];
  readonly fetchGate = new Gate();
  /** For each topic, the work that its fetches wait for. */
  readonly beforeFetch = new Map<string, () => Promise<void>>();
  /** Fetches return no records of the partitions for which this holds. */
  isLagging: LagRule | null = null;
  /** If set, a fetch returns about this many bytes at most, but at least one batch. */
  maxFetchBytes: number | null = null;
  /** Set when the schema changed, so that our triggers must be installed again. */
  hasNewTables = false;
  readonly #loginGate = new Gate();
  readonly #permanentGates = [this.#loginGate, this.fetchGate];
  /** All gates. They are opened at shutdown to release waiting requests. */
  readonly gates = [...this.#permanentGates];
  cluster!: Cluster;
  /** The simulated broker, or null with a real cluster. */
  #broker: Broker | null = null;
  readonly #events: ServerEvents;
  readonly #topicCreations = new Map<string, Promise<void>>();
  readonly #closers: (() => unknown)[] = [];

  constructor(resources: SharedResources, journal: Journal, fail: (error: unknown) => void) {
    this.resources = resources;
    this.journal = journal;
    this.fail = fail;
    this.#events = new ServerEvents(journal, {
      isBaseline: resources.isBaseline ?? false,
      onFired: (rule, sqlState) => this.onFired.get(rule)?.(sqlState),
      onLogin: () => this.#loginGate.open(),
      onTablesChanged: () => {
        this.hasNewTables = true;
      },
      onRejected: (refused) => resources.onRejected(refused),
      getRegistry: () => this.registry,
      fail,
    });
  }

  async open(): Promise<void> {
    const { service, postgres } = this.resources;
    if (postgres) {
      const database = await postgres.template.copy();
      this.database = database;
      this.#closers.push(() => database.drop());
      const onEvent = (event: ProxyEvent) => this.#events.onPostgresEvent(event);
      this.proxy = await this.#listen(service.postgres.port, (port) =>
        openPostgresProxy({ port, upstream: database.upstreams, onEvent, watcher: this.#watcher() }),
      );
    }
    const registry = await this.#openRegistry();
    await this.#openKafka();
    const stubs: Record<string, Address> = {};
    for (const stub of service.stubs) {
      const owner: StubOwner = {
        faults: this.callFaults,
        onExecuted: (call, clientPort) => this.#events.onStubCall(call, clientPort),
        onFired: (rule) => this.onFired.get(rule)?.(),
        onError: (call, status) => this.#events.onStubError(call, status),
        onProblem: (rejection) => this.#events.onRejected({ server: 'stub', rejection }),
        lookup: (name) => {
          const addresses = service.isolate ? planRoutes(service, this.addresses).inside : this.addresses;
          return addressValues(addresses, new Map(), service).get(name);
        },
      };
      stubs[stub.name] = (await this.#listen(stub.port, () => openStub(stub, owner))).address;
    }
    this.addresses = {
      postgres: this.proxy?.address ?? null,
      kafka: this.port.address,
      ...(registry && { registry }),
      stubs,
    };
    if (service.helpers.length === 0 && service.input.every(({ kind }) => kind !== 'run')) return;
    const onEvent = (event: PortEvent) => this.#events.onKafkaEvent(event);
    const clientPort = await this.#listen(null, () =>
      openClientPort(this.cluster, this.port.address, { onEvent, credentials: service.kafka.credentials }),
    );
    this.addresses = { ...this.addresses, clientKafka: clientPort.address };
  }

  onClose(close: () => unknown): void {
    this.#closers.push(close);
  }

  /**
   * Blocks produce and fetch requests until the next database login. A service that has not connected to our PostgreSQL
   * may be using a real database.
   */
  awaitLogin(): void {
    this.#loginGate.close();
  }

  /** Releases or drops all requests and replies that faults are holding. */
  endHolds(action: 'release' | 'drop'): void {
    for (const faults of [this.port.faults, this.proxy?.faults, this.proxy?.confirmFaults, this.callFaults])
      faults?.[action]();
  }

  /** Removes the faults that have not fired. Held requests and replies stay held. */
  disarmFaults(): void {
    for (const faults of [this.port.faults, this.proxy?.faults, this.proxy?.confirmFaults, this.callFaults])
      faults?.disarm();
    this.watchers.length = 0;
  }

  /** Removes all faults, added gates and records, and the committed offsets for which `shouldKeepOffsets` returns false. */
  reset(shouldKeepOffsets: (group: string, topic: string) => boolean): void {
    this.disarmFaults();
    this.beforeFetch.clear();
    for (const gate of this.gates.splice(this.#permanentGates.length)) gate.open();
    assertDefined(this.#broker, 'simulated broker').purge(shouldKeepOffsets);
    this.journal.kafka.reset(shouldKeepOffsets);
  }

  get memberCount(): number {
    return this.cluster.members().filter(isFromService).length;
  }

  /**
   * Removes the service's group members. A dead member would otherwise keep its partitions until its session times out.
   */
  async expireMembers(): Promise<void> {
    await Promise.all(
      this.cluster
        .members()
        .filter(isFromService)
        .map((member) => this.cluster.expire(member)),
    );
  }

  /** Aborts the service's open Kafka transactions, which would otherwise block consumers until they time out. */
  async timeOutTransactions(): Promise<void> {
    await Promise.all(
      this.cluster
        .transactions()
        .filter(isFromService)
        .map((transaction) => this.cluster.timeOut(transaction)),
    );
  }

  async close(): Promise<void> {
    for (const gate of this.gates) gate.open();
    this.callFaults.drop();
    const failures: unknown[] = [];
    for (const close of this.#closers.splice(0).reverse())
      await Promise.resolve()
        .then(close)
        .catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
  }

  #watcher(): StatementWatcher {
    const { journal, watchers } = this;
    return {
      async statement(statement, session) {
        journal.recordExecution(statement, session);
        for (const watcher of watchers) {
          const fault = await watcher.statement?.(statement, session);
          if (fault) return fault;
        }
        return null;
      },
      async change() {
        for (const watcher of watchers) await watcher.change?.();
      },
      login() {
        journal.newRequests.onLoginStart();
        return watchers.map((watcher) => watcher.login?.()).find(Boolean) ?? null;
      },
    };
  }

  async #openRegistry(): Promise<Address | null> {
    const { service } = this.resources;
    if (!service.registry) return null;
    const { Registry } = await import('./registry.ts');
    const registry = new Registry(service, this.resources.onUndecoded);
    this.registry = registry;
    const onProblem = (rejection: RegistryProblem) => this.#events.onRejected({ server: 'registry', rejection });
    const server = await this.#listen(service.registry.port, (port) =>
      registry.listen({ port, onProblem, onBug: this.fail }),
    );
    return server.address;
  }

  async #openKafka(): Promise<void> {
    const { service, realKafka, signal } = this.resources;
    const { journal } = this;
    const realCluster = realKafka && (await forwardedCluster(realKafka));
    this.#broker = realCluster ? null : new Broker(brokerSettings, Date.now());
    this.cluster = realCluster ?? simulatedCluster(assertDefined(this.#broker, 'broker'));
    this.#closers.push(() => this.cluster.close());
    const cluster = watchedCluster(this.cluster, {
      view: journal.kafka,
      waitUntilAllowed: (api) =>
        this.#loginGate.pass().then(() => (api === 'Fetch' ? this.fetchGate.pass() : undefined)),
      beforeFetch: (topic) => this.beforeFetch.get(topic)?.(),
      lagRule: () => this.isLagging,
      maxFetchBytes: () => this.maxFetchBytes,
      onRequest(api, clientPort) {
        journal.connections.record('kafka', clientPort);
        journal.kafkaRequests++;
        journal.newRequests.record(api);
      },
      // Ignore errors here: the broker itself rejects an invalid topic name.
      onSubscribe: (topics) => this.#createTopics(topics).catch(() => {}),
      onSideEffect: (effect, clientPort) => journal.recordSideEffect(effect, [], clientPort),
      onProduceError: (topic, error) => journal.failures.record({ kind: 'produce', topic, error }),
      onFetched: (range) => journal.add({ kind: 'fetched', ...range }),
    });
    const onEvent = (event: PortEvent) => this.#events.onKafkaEvent(event);
    const { credentials } = service.kafka;
    this.port = await this.#listen(service.kafka.port, (port) =>
      openKafkaPort({ port, cluster, onEvent, credentials }),
    );
    this.client = new InternalClient(this.port.address, cluster.versions, signal);
    for (const { name, partitions } of service.topics) await this.#createTopic(name, partitions);
    await this.#createTopics(service.input.flatMap((input) => (input.kind === 'send' ? [input.topic] : [])));
  }

  async #createTopics(names: readonly string[]): Promise<void> {
    for (const name of names) {
      if (this.journal.kafka.partitionCount(name) === 0) this.#topicCreations.set(name, this.#createTopic(name, 1));
      await this.#topicCreations.get(name);
    }
  }

  async #createTopic(name: string, partitions: number): Promise<void> {
    const { firstOffset = 0 } = this.resources;
    await this.client.createTopic({ name, partitions });
    if (firstOffset <= 0) return;
    for (let partition = 0; partition < Math.min(partitions, maxShiftedPartitions); partition++)
      await this.client.skipOffsets(name, partition, firstOffset);
  }

  async #listen<Server extends { close(): unknown }>(
    fixedPort: number | null,
    open: (port: number) => Promise<Server>,
  ) {
    // With isolation, the fixed port is opened inside each instance's namespace instead.
    const server = await open(this.resources.service.isolate ? 0 : (fixedPort ?? 0)).catch(
      (error: NodeJS.ErrnoException) => {
        const isTaken = fixedPort !== null && (error.code === 'EADDRINUSE' || error.code === 'EACCES');
        throw isTaken ? new CannotVerify({ kind: 'port-taken', port: fixedPort }) : error;
      },
    );
    this.#closers.push(() => server.close());
    return server;
  }
}
