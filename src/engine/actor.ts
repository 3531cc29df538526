import { present } from '../base/assert.js';
import { turnIfDue } from '../base/event-loop.js';
import { eventIdOf } from '../model/record.js';
import type { SqlResult } from '../model/sql.js';
import type { Database } from '../postgres/ports.js';
import type { ActorAction, ActorSpec, GroupSpec, Step } from '../scenario/scenario.js';
import type { Connection } from './clients/connection.js';
import { ConsumerSession } from './clients/consumer-session.js';
import { ProducerSession } from './clients/producer-session.js';
import { expectsErrors } from './expectations/step-expectations.js';
import type { FaultPlan } from './fault-plan.js';
import {
  ActorMemory,
  evaluate,
  evaluateNumber,
  evaluateQueued,
  evaluateRecords,
  NoValue,
  type Scope,
} from './memory.js';
import { readingCalls } from './operations/consumer-calls.js';
import { EffectCall } from './operations/effect-call.js';
import { evaluateItemAccess, type ItemAccess, missingColumn } from './operations/item-access.js';
import { ProduceCall } from './operations/kafka-call.js';
import { type ClientResult, type OperationWorld, sendWithFault } from './operations/send-with-fault.js';
import type { Sender } from './operations/sender.js';
import type { ServerCall } from './operations/server-call.js';
import { SqlCall, type SqlWorld } from './operations/sql-call.js';
import { keep, type Life, remember, type StepInProgress } from './participants/actor-life.js';
import { FreezeGate } from './participants/freeze-gate.js';
import type { LifeState } from './process.js';
import { sessionName } from './session-name.js';
import type { KafkaWorld } from './world/kafka-world.js';

export type ActorWorld = OperationWorld & KafkaWorld & SqlWorld;

/** Somebody without a program, whose every operation the scenario writes out. */
export class Actor {
  readonly name: string;
  #life: Life | null = null;

  constructor(
    readonly world: ActorWorld,
    readonly spec: ActorSpec,
    /** The databases of its sessions, by the names of the sessions. */
    readonly databases: ReadonlyMap<string, Database>,
    readonly group: GroupSpec | null,
  ) {
    this.name = spec.name;
  }

  get state(): LifeState {
    if (!this.#life) return 'dead';
    if (this.#life.gate.frozen) return 'frozen';
    return this.waiting ? 'waiting' : 'ready';
  }

  /** Whether it waits for a reply in some session, be it that it stands still besides. */
  get waiting(): boolean {
    return (this.#life?.waiting.size ?? 0) > 0;
  }

  waitsIn(session: string): boolean {
    return this.#life?.waiting.has(session) ?? false;
  }

  /** Whether it can take a step: a statement needs a session that waits for no answer, everything else needs none. */
  stateFor(action: ActorAction): LifeState {
    if (!this.#life) return 'dead';
    if (this.#life.gate.frozen) return 'frozen';
    return action.action === 'sql' && this.waitsIn(action.session) ? 'waiting' : 'ready';
  }

  /** Starts with what it remembers from the start, and with another producer session (rule P7). */
  start(): void {
    const { world, spec, group, name } = this;
    const consumer = spec.reader && group ? new ConsumerSession(world, name, spec.reader, group) : null;
    this.#life = {
      memory: new ActorMemory(spec.memory),
      producer: new ProducerSession(world, spec.producer),
      consumer,
      connections: new Map(),
      lastFetched: null,
      waiting: new Set(),
      gate: new FreezeGate(),
    };
    world.recorder.emit({ kind: 'process', name, state: 'started' });
    // A member joins when its scenario says so, and the first fetch is the first poll.
    if (spec.reader?.partitions) consumer?.subscribe();
  }

  async end(state: 'crashed' | 'stopped'): Promise<void> {
    const life = this.#life;
    if (!life) return;
    this.#life = null;
    this.world.recorder.emit({ kind: 'process', name: this.name, state });
    life.consumer?.end(state);
    for (const connection of life.connections.values()) await connection.hangUp();
    await life.gate.release();
  }

  /** The whole process stands still; its connections stay open. */
  freeze(): void {
    const life = this.#living();
    life.gate.freeze();
    life.consumer?.freeze();
  }

  async thaw(): Promise<void> {
    const life = this.#living();
    life.consumer?.thaw();
    await life.gate.release();
  }

  /** The server ends one of its sessions. Returns whether there was one. */
  async killSession(session: string): Promise<boolean> {
    const connection = this.#life?.connections.get(session);
    if (!connection || connection.closed) return false;
    await connection.kill();
    return true;
  }

  get consumer(): ConsumerSession | null {
    return this.#life?.consumer ?? null;
  }

  /**
   * Does what a step says, once or for each of what it remembers; stops where it dies or has to wait, and goes on when
   * the reply has come.
   * @throws NoValue where an expression has no value.
   */
  async act(step: Step & ActorAction, plan: FaultPlan): Promise<void> {
    const life = this.#living();
    const { step: number } = this.world.recorder.watch.world;
    const doing: StepInProgress = { step, plan, life, number, failed: false, remembers: false, items: undefined };
    await this.#work(doing, this.#requests(doing));
  }

  async #work(doing: StepInProgress, requests: Generator<ServerCall | null, void>): Promise<void> {
    const { step, plan, life } = doing;
    const resume = async (settled: ClientResult) => {
      if (step.action === 'sql') life.waiting.delete(step.session);
      if (this.#life !== life) return;
      keep(doing, settled);
      this.#tellUnjudged(doing, settled);
      // A statement is waited for, a send is not; what comes late changes what the actor remembers when it comes.
      if (step.action === 'sql') await this.#goOn(doing, requests);
    };
    for (let next = requests.next(); !next.done; next = requests.next()) {
      await turnIfDue();
      if (!next.value) continue;
      const faults = plan.unfired().length;
      const settled = await sendWithFault(this.world, this.#sender(life, doing.items), next.value, plan, resume);
      if (settled.kind === 'dead') return;
      if (settled.kind === 'waiting' && step.action === 'sql') return void life.waiting.add(step.session);
      // An error that a fault has brought about is as it should be.
      if (settled.kind === 'error' && plan.unfired().length === faults) doing.failed = true;
      keep(doing, settled);
      this.#tellUnjudged(doing, settled);
    }
  }

  /** Says why what a step writes or reads of an item cannot be judged. */
  #tellUnjudged({ step, life, items, number }: StepInProgress, settled: ClientResult): void {
    if (!items || settled.kind !== 'value' || step.action !== 'sql') return;
    const { recorder } = this.world;
    const of = number === recorder.watch.world.step ? {} : { of: { step: number, line: step.line } };
    const name = sessionName(this.name, step.session);
    if (life.connections.get(step.session)?.inTransaction) {
      recorder.emit({ kind: 'step-skipped', why: 'item-in-transaction', subject: name, ...of });
    } else if (items.reads) {
      const { columns, rows } = settled.value as SqlResult;
      const column = missingColumn(items.reads, columns);
      const holds = { what: 'rows', count: rows.length, columns } as const;
      if (column !== null) recorder.emit({ kind: 'step-skipped', why: 'no-column', subject: column, holds, ...of });
    }
  }

  /** A late reply lets it go on within another step, which is not to blame for what is missing then. */
  async #goOn(doing: StepInProgress, requests: Generator<ServerCall | null, void>): Promise<void> {
    try {
      await this.#work(doing, requests);
    } catch (error) {
      if (!(error instanceof NoValue)) throw error;
      const of = { step: doing.number, line: doing.step.line };
      this.world.recorder.emit({ ...error.skipped, of });
    }
  }

  /** Everything that a step asks for, one request after the other, and what the actor concludes in between. */
  *#requests(doing: StepInProgress): Generator<ServerCall | null, void> {
    const { step, life } = doing;
    const items = step.each === null ? [null] : life.memory.itemsOf(step.each);
    for (const item of items) {
      const scope: Scope = { memory: life.memory, item, lastFetched: life.lastFetched };
      doing.failed = false;
      doing.items = step.writes || step.reads ? evaluateItemAccess(step, scope) : undefined;
      yield* this.#calls(doing, scope);
      // What failed against all expectation has led to nothing.
      if (!doing.failed || expectsErrors(step)) this.#conclude(step, life, scope);
    }
  }

  /** The requests of a step, ready to be sent. Null stands between many changes of the client's own state. */
  *#calls(doing: StepInProgress, scope: Scope): Generator<ServerCall | null> {
    const { step, life } = doing;
    switch (step.action) {
      case 'sql': {
        const { statement, session } = step;
        const parameters = statement.parameters.map((parameter) => evaluate(parameter, scope, 'postgres'));
        const tracedParameters = statement.parameters.map((parameter) => evaluate(parameter, scope));
        const name = step.operation;
        const connection = this.#connection(life, session, name);
        yield new SqlCall(this.world, connection, {
          name,
          statement: statement.text,
          parameters,
          tracedParameters,
          source: statement.source,
        });
        break;
      }
      case 'produce':
        for (let number = 1; number <= step.count; number++) {
          const prepared = life.producer.prepare(step.record, number, step.count, scope);
          const event = eventIdOf(prepared.record.value);
          yield new ProduceCall(this.world, life.producer, event, () => life.producer.enqueue(prepared), false);
        }
        break;
      case 'enqueue':
        for (let number = 1; number <= step.count; number++) {
          const enqueued = life.producer.enqueue(life.producer.prepare(step.record, number, step.count, scope));
          life.producer.recordQueued(this.name, enqueued);
          remember(doing, { kind: 'queued', enqueued: [enqueued] });
          // The event loop may turn here.
          yield null;
        }
        break;
      case 'ack':
        for (const enqueued of evaluateQueued(step.name, step.each, scope)) {
          life.producer.client.checkInFlight(enqueued);
          yield new ProduceCall(this.world, life.producer, eventIdOf(enqueued.record.value), () => enqueued, true);
        }
        break;
      case 'nack':
        for (const enqueued of evaluateQueued(step.name, step.each, scope)) {
          life.producer.giveUp(this.name, enqueued, step.error);
        }
        break;
      case 'effect':
        yield new EffectCall(this.world, this.name, step.effect, evaluate(step.event, scope));
        break;
      case 'seek':
        present(life.consumer, 'consumer').seek(step.partition, evaluateNumber(step.offset, scope));
        break;
      default:
        yield* readingCalls(present(life.consumer, 'consumer'), step, scope);
    }
  }

  /**
   * The connection of a session. One that the client has lost is opened anew, except while a transaction was open in it:
   * its statements would then go on outside of any, so that they fail until the next BEGIN.
   */
  #connection(life: Life, session: string, operation: string): Connection {
    const known = life.connections.get(session);
    if (known && !(known.lost && (operation === 'begin' || !known.lostInTransaction))) return known;
    const database = present(this.databases.get(session), `session ${session}`);
    const connection = this.world.connect(database, this.name, sessionName(this.name, session));
    life.connections.set(session, connection);
    return connection;
  }

  #conclude({ concludes }: Step & ActorAction, life: Life, scope: Scope): void {
    if (!concludes) return;
    const [item] = scope.item?.kind === 'records' ? scope.item.records : [];
    const records = concludes.record ? evaluateRecords(concludes.record, scope) : [item ?? life.lastFetched];
    for (const record of records) {
      if (!record || !life.consumer) throw new NoValue('concludes');
      life.consumer.conclude(record, concludes.outcome);
    }
  }

  #living(): Life {
    return present(this.#life, `life of ${this.name}`);
  }

  #sender(life: Life, items: ItemAccess | undefined): Sender {
    return {
      ...(items ? { items } : {}),
      name: this.name,
      unit: 0,
      isAlive: () => this.#life === life,
      gate: life.gate,
      crash: () => this.end('crashed'),
      onError: () => {},
    };
  }
}
