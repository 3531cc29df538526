import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Database } from '../../../servers/postgres/database.ts';
import type { ActorSpec, ConsumerSpec, GroupSpec, ProcessSpec } from '../../scenario/setup.ts';
import { Connections } from '../clients/connections.ts';
import { ConsumerSession, type StartOptions } from '../clients/consumer-session.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import type { Sender } from '../operations/sender.ts';
import type { SqlWorld } from '../operations/sql-call.ts';
import type { KafkaWorld } from '../world/kafka-world.ts';
import { FreezeGate } from './freeze-gate.ts';

export type ParticipantWorld = KafkaWorld & SqlWorld;

/** Only a `ready` participant can act. The others need a restart, a reply or a thaw. */
export type ParticipantStatus = 'dead' | 'waiting' | 'frozen' | 'ready';

/** A participant's state from a start to the next crash or stop. Nothing in it survives a restart. */
export interface Incarnation {
  readonly consumer: ConsumerSession | null;
  readonly producer?: ProducerSession | null;
  readonly connections: Connections;
  readonly gate: FreezeGate;
}

/**
 * The lifecycle shared by actors and processes: start, crash or stop, freeze and thaw. Reconnection is handled by
 * `Connections`.
 */
export abstract class Participant<State extends Incarnation> {
  readonly world: ParticipantWorld;
  /** The database of each session. */
  readonly databases: ReadonlyMap<string, Database>;
  readonly group: GroupSpec | null;
  readonly name: string;
  /** Set from SIGTERM, or from the beginning, until a step starts it. Nothing else restarts it meanwhile. */
  isShutDown = false;
  readonly #consumerSpec: ConsumerSpec | null;
  #incarnation: State | null = null;
  #crashedAt: Instant | null = null;

  constructor(
    world: ParticipantWorld,
    spec: ActorSpec | ProcessSpec,
    databases: ReadonlyMap<string, Database>,
    group: GroupSpec | null,
  ) {
    this.world = world;
    this.databases = databases;
    this.group = group;
    this.name = spec.name;
    this.#consumerSpec = spec.consumer;
  }

  /** Whether the participant waits for a reply, frozen or not. */
  abstract get waiting(): boolean;

  protected abstract createIncarnation(common: Incarnation): State;

  protected abstract startConsumer(consumer: ConsumerSession, options: StartOptions): void;

  get state(): ParticipantStatus {
    if (!this.#incarnation) return 'dead';
    if (this.#incarnation.gate.frozen) return 'frozen';
    return this.waiting ? 'waiting' : 'ready';
  }

  /** The line of inline code that the participant runs next, if it is paused. */
  protected get pausedLine(): number | null {
    return null;
  }

  get consumer(): ConsumerSession | null {
    return this.#incarnation?.consumer ?? null;
  }

  /** Whether closing the Kafka clients now does more than a crash: it commits offsets, or aborts a transaction. */
  get closesGracefully(): boolean {
    const { consumer, producer } = this.#incarnation ?? {};
    return consumer?.autoCommits === true || producer?.transactionState === 'in-transaction';
  }

  /** Starts the participant with the initial memory and new clients, including a new producer session (rule P7). */
  start({ hasBeenRunning = false } = {}): void {
    const { world, name, group, databases } = this;
    this.isShutDown = false;
    const consumer = this.#consumerSpec && group && new ConsumerSession(world, name, this.#consumerSpec, group);
    const connections = new Connections(world, name, databases);
    this.#incarnation = this.createIncarnation({ consumer, connections, gate: new FreezeGate() });
    if (consumer?.spec.keepsOffsets) world.broker.changeOffsetKeepers(consumer.group.name, 1, world.now());
    const startOffsets = (hasBeenRunning && consumer?.client.backdateJoin()) || [];
    world.recorder.emit({ kind: 'process', name, state: 'started', ...(startOffsets.length > 0 && { startOffsets }) });
    if (consumer) this.startConsumer(consumer, { hasBeenRunning, crashedAt: this.#crashedAt });
  }

  /** Drops the memory and disconnects, which rolls back open transactions. Does nothing if already dead. */
  async end(state: 'crashed' | 'stopped'): Promise<void> {
    const incarnation = this.#incarnation;
    if (!incarnation) return;
    const codeLine = this.pausedLine;
    this.#incarnation = null;
    if (state === 'crashed' || incarnation.gate.frozen) this.#crashedAt = this.world.now();
    this.world.recorder.emit({ kind: 'process', name: this.name, state, ...(codeLine && { codeLine }) });
    if (state === 'stopped' && !incarnation.gate.frozen) incarnation.producer?.close();
    const { consumer } = incarnation;
    consumer?.end(state);
    if (consumer?.spec.keepsOffsets) this.world.broker.changeOffsetKeepers(consumer.group.name, -1, this.world.now());
    await incarnation.connections.disconnectAll();
    await incarnation.gate.release();
  }

  async restart(): Promise<void> {
    await this.end('stopped');
    this.start();
  }

  /**
   * Freezes the participant, like a long GC pause: heartbeats stop and replies go unread, but connections stay open.
   */
  freeze(): void {
    const { gate, consumer } = this.requireIncarnation();
    gate.freeze();
    consumer?.freeze();
  }

  async thaw(): Promise<void> {
    const { gate, consumer } = this.requireIncarnation();
    consumer?.thaw();
    await gate.release();
  }

  /** Whether the session's next statement would run outside a transaction. */
  isInAutocommit(session: string): boolean {
    const connection = this.#incarnation?.connections.latest(session);
    if (!connection) return true;
    if (connection.lost) return !connection.lostInTransaction;
    return !connection.inTransaction && !connection.sessionEnded;
  }

  /** Whether it has opened a database session since its start. */
  get hasConnected(): boolean {
    return [...this.databases.keys()].some((session) => this.#incarnation?.connections.latest(session));
  }

  /** The `statement_timeout` that applies in a session now, if any. */
  statementTimeout(session: string): number | undefined {
    return this.#incarnation?.connections.latest(session)?.statementTimeout;
  }

  /** Makes the server end a session. Returns false if the session is not open. */
  async killSession(session: string): Promise<boolean> {
    const connection = this.#incarnation?.connections.latest(session);
    if (!connection || connection.sessionEnded) return false;
    await connection.kill();
    return true;
  }

  protected get incarnation(): State | null {
    return this.#incarnation;
  }

  protected requireIncarnation(): State {
    return assertDefined(this.#incarnation, `life of ${this.name}`);
  }

  /** The sender is tied to `incarnation`, so that a late reply never reaches a restarted participant. */
  protected createSender(
    incarnation: State,
    { unit, codeLine, items, onError }: Pick<Sender, 'unit' | 'codeLine' | 'items' | 'onError'>,
  ): Sender {
    return {
      name: this.name,
      unit,
      codeLine,
      items,
      onError,
      gate: incarnation.gate,
      isAlive: () => this.#incarnation === incarnation,
      crash: () => this.end('crashed'),
    };
  }
}
