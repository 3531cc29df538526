import { Broker } from '../../kafka/broker/broker.js';
import type { Service } from '../../service/service.js';
import type { Address, Cluster } from '../../wire/kafka/cluster.js';
import { forwardedCluster } from '../../wire/kafka/forward/forwarded-cluster.js';
import { OwnClient } from '../../wire/kafka/own-client.js';
import { type KafkaPort, openKafkaPort } from '../../wire/kafka/port.js';
import type { PortEvent, Refusal } from '../../wire/kafka/port-event.js';
import { simulatedCluster } from '../../wire/kafka/simulated/simulated-cluster.js';
import { openPostgresProxy, type PostgresProxy } from '../../wire/postgres-proxy/proxy.js';
import type { ProxyEvent } from '../../wire/postgres-proxy/proxy-event.js';
import { commitOf } from '../change.js';
import type { Database } from '../database/database.js';
import type { Databases } from '../database/databases.js';
import type { Addresses } from '../launch/addresses.js';
import type { Launcher } from '../launch/launcher.js';
import { CannotVerify, type Refused } from '../result.js';
import type { Call } from '../state.js';
import type { Journal } from './journal.js';
import { openStub, type StubOwner } from './stub-server.js';
import { watchedCluster } from './watched-cluster.js';

/** What all schedules of a verification share. */
export interface Ground {
  readonly service: Service;
  readonly launcher: Launcher;
  /** `template` has the SQL files with which the setup begins. Null for a service without a database. */
  readonly postgres: { readonly databases: Databases; readonly template: Database } | null;
  readonly realKafka: Address | null;
  readonly signal: AbortSignal;
  /** The offset at which the topics that we create begin; 0 unless given. */
  readonly firstOffset?: number;
  /** Gets each request that a server of ours has turned away. */
  onRefused(refused: Refused): void;
}

/** After one of these the service cannot work, however long we wait. */
const fatalRefusals: readonly Refusal['reason'][] = ['tls', 'sasl', 'consumer-protocol', 'share-groups', 'foreign'];

const mostShiftedPartitions = 32;

/** A group starts at once, and a test may use short sessions. */
const brokerSettings = { 'group.initial.rebalance.delay.ms': 0, 'group.min.session.timeout.ms': 1 };

/** The database, the Kafka and the HTTP peers of one schedule. They write what they see into the journal. */
export class Servers {
  database: Database | null = null;
  proxy: PostgresProxy | null = null;
  port!: KafkaPort;
  client!: OwnClient;
  addresses!: Addresses;
  /** Called when a fault of any server has fired. An error of PostgreSQL comes with its SQLSTATE. */
  onFault: (sqlState?: string) => void = () => {};
  faultForCall: StubOwner['faultFor'] = () => null;
  /** Set when the tables need our triggers again. */
  hasNewTables = false;
  #cluster!: Cluster;
  #permission = Promise.resolve();
  #permit = () => {};
  readonly #topics = new Map<string, Promise<void>>();
  readonly #closers: (() => unknown)[] = [];

  constructor(
    readonly ground: Ground,
    readonly journal: Journal,
    readonly fail: (error: unknown) => void,
  ) {}

  async open(): Promise<void> {
    const { service, postgres } = this.ground;
    if (postgres) {
      const database = await postgres.databases.create(postgres.template);
      this.database = database;
      this.#closers.push(() => database.drop());
      const onEvent = (event: ProxyEvent) => this.#fromPostgres(event);
      this.proxy = await this.#listen(service.postgres.port, (port) =>
        openPostgresProxy({ port, upstream: database.upstream, onEvent }),
      );
    }
    await this.#openKafka();
    const stubs: Record<string, Address> = {};
    for (const stub of service.stubs) {
      const owner: StubOwner = {
        faultFor: (call) => this.faultForCall(call),
        executed: (call) => this.#called(call),
        faulted: () => this.onFault(),
      };
      stubs[stub.name] = (await this.#listen(stub.port, () => openStub(stub, owner))).address;
    }
    this.addresses = { postgres: this.proxy?.address ?? null, kafka: this.port.address, stubs };
  }

  /** A service that has not reached our PostgreSQL may be working on a real one, so Kafka waits for its next login. */
  awaitLogin(): void {
    this.#permission = new Promise((resolve) => {
      this.#permit = resolve;
    });
  }

  /** A dead member would otherwise hold its partitions until its session ends. */
  async expireMembers(): Promise<void> {
    await Promise.all(this.#cluster.members().map((member) => this.#cluster.expire(member)));
  }

  /** A dead producer's transaction would otherwise hold readers back until its timeout. */
  async timeOutTransactions(): Promise<void> {
    await Promise.all(this.#cluster.transactions().map((each) => this.#cluster.timeOut(each)));
  }

  async close(): Promise<void> {
    this.#permit();
    const failures: unknown[] = [];
    for (const close of this.#closers.splice(0).reverse())
      await Promise.resolve()
        .then(close)
        .catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
  }

  async #openKafka(): Promise<void> {
    const { service, realKafka, signal } = this.ground;
    const { journal } = this;
    const real = realKafka && (await forwardedCluster(realKafka));
    this.#cluster = real ?? simulatedCluster(new Broker(brokerSettings, Date.now()));
    this.#closers.push(() => this.#cluster.close());
    const cluster = watchedCluster(this.#cluster, {
      view: journal.kafka,
      permission: () => this.#permission,
      requested: () => journal.kafkaRequests++,
      // An invalid name is the broker's to refuse.
      subscribes: (topics) => this.#createTopics(topics).catch(() => {}),
      changed: (change) => journal.changed(change),
      fetched(partitions) {
        for (const { topic, partition, offset } of partitions)
          journal.add({ kind: 'fetched', topic, partition, offset: offset ?? 0 });
      },
    });
    const onEvent = (event: PortEvent) => this.#fromKafka(event);
    this.port = await this.#listen(service.kafka.port, (port) => openKafkaPort({ port, cluster, onEvent }));
    this.client = new OwnClient(this.port.address, cluster.versions, signal);
    for (const { name, partitions } of service.topics) await this.#createTopic(name, partitions);
    await this.#createTopics(service.input.flatMap((input) => (input.kind === 'send' ? [input.topic] : [])));
  }

  async #createTopics(names: readonly string[]): Promise<void> {
    for (const name of names) {
      if (this.journal.kafka.partitionsOf(name) === 0) this.#topics.set(name, this.#createTopic(name, 1));
      await this.#topics.get(name);
    }
  }

  async #createTopic(name: string, partitions: number): Promise<void> {
    const { firstOffset = 0 } = this.ground;
    await this.client.createTopic({ name, partitions });
    for (let partition = 0; firstOffset > 0 && partition < Math.min(partitions, mostShiftedPartitions); partition++)
      await this.client.skipOffsets(name, partition, firstOffset);
  }

  async #listen<Server extends { close(): unknown }>(fixed: number | null, open: (port: number) => Promise<Server>) {
    // With isolation, the fixed port is inside the namespace of each copy.
    const server = await open(this.ground.service.isolate ? 0 : (fixed ?? 0)).catch((error: NodeJS.ErrnoException) => {
      const isTaken = fixed !== null && (error.code === 'EADDRINUSE' || error.code === 'EACCES');
      throw isTaken ? new CannotVerify({ kind: 'port-taken', port: fixed }) : error;
    });
    this.#closers.push(() => server.close());
    return server;
  }

  #fromKafka(event: PortEvent): void {
    const { journal } = this;
    if (event.kind === 'broker') {
      journal.version++;
      if (journal.kafka.apply(event.event)) journal.active();
      const isRepeat = event.event.kind === 'offset-committed' && event.event.previous === event.event.offset;
      if (!isRepeat) journal.add({ kind: 'broker', event: event.event });
    }
    if (event.kind === 'fault') this.onFault();
    if (event.kind === 'bug') this.fail(event.error);
    if (event.kind === 'refused')
      this.#refused({ server: 'kafka', refusal: event.refusal }, fatalRefusals.includes(event.refusal.reason));
  }

  #fromPostgres(event: ProxyEvent): void {
    const { journal } = this;
    if (event.kind === 'login') {
      journal.logins++;
      this.#permit();
    }
    if (event.kind === 'committed') {
      journal.changed(commitOf(event.rows), event.rows);
      journal.add({ kind: 'commit', rows: event.rows });
    }
    if (event.kind === 'tables-changed') {
      journal.version++;
      this.hasNewTables = true;
    }
    if (event.kind === 'statement') journal.statement(event.text);
    if (event.kind === 'error') journal.sqlErrors++;
    if (event.kind === 'fault') this.onFault(event.code);
    if (event.kind === 'bug') this.fail(event.error);
    if (event.kind === 'refused')
      this.#refused({ server: 'postgres', refusal: event.refusal }, event.refusal.reason === 'replication');
  }

  #refused(refused: Refused, isFatal: boolean): void {
    if (isFatal) this.fail(new CannotVerify({ kind: 'refused', ...refused }));
    else this.ground.onRefused(refused);
  }

  #called(call: Call): void {
    this.journal.calls.push(call);
    this.journal.changed({ kind: 'call', stub: call.stub, method: call.method });
    this.journal.add({ kind: 'call', call });
  }
}
