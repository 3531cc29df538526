import { present } from '../base/assert.js';
import { turnIfDue } from '../base/event-loop.js';
import type { Outcome } from '../model/names.js';
import type { Database } from '../postgres/ports.js';
import type { ConsumedRecord, Ports, Request } from '../programs/ports.js';
import type { UnitEnd } from '../programs/program.js';
import type { SetVariant } from '../programs/variant-of.js';
import type { GroupSpec, ProcessSpec, Until } from '../scenario/scenario.js';
import { ConsumerSession } from './clients/consumer-session.js';
import { ProducerSession } from './clients/producer-session.js';
import type { FaultPlan } from './fault-plan.js';
import { type ClientResult, sendWithFault } from './operations/send-with-fault.js';
import type { Sender } from './operations/sender.js';
import type { ServerCall } from './operations/server-call.js';
import { FreezeGate } from './participants/freeze-gate.js';
import { type Clients, type ProcessWorld, portsOf } from './participants/process-ports.js';
import { type Signal, UnitOfWork } from './participants/unit-of-work.js';

/** Whether somebody can act: `waiting` for a reply and `frozen` go on some time, `dead` has to be restarted. */
export type LifeState = 'dead' | 'waiting' | 'frozen' | 'ready';

/** Everything that a crash wipes. */
interface Life extends Clients {
  readonly memory: unknown;
  unit: UnitOfWork | null;
  /** The operation before which the program has been made to pause. */
  pausedCall: (Signal & { readonly kind: 'call' }) | null;
  /** An operation is under way and the program stands still until it arrives. */
  waiting: boolean;
  /** Of the whole process, and its consumer with it. */
  readonly gate: FreezeGate;
  /** Where its run is to pause, and how many operations of that name it has come to. */
  pause: { readonly until: Pause; seen: number } | null;
  /** What the process was in the middle of besides its unit of work, to be taken up again when the reply has come. */
  onResumed: ((end: RunEnd) => Promise<void>) | null;
}

/** Before which operation a run pauses: before a certain one, or before whatever comes next. */
export type Pause = Exclude<Until, 'idle'> | 'next';

/** What letting a program work comes to. */
export type RunEnd = UnitEnd | 'dead' | 'waiting' | 'paused';

/** A virtual process: a program, its memory and its connections, and the way to let it work. */
export class Process {
  readonly name: string;
  #life: Life | null = null;
  #lastUnit = 0;
  /** Which operation gave an error, so that an error handed on can be traced back to it. */
  readonly #errorSources = new WeakMap<object, number>();

  constructor(
    readonly world: ProcessWorld,
    readonly spec: ProcessSpec,
    readonly program: SetVariant,
    readonly group: GroupSpec | null,
    readonly database: Database | null,
  ) {
    this.name = spec.name;
  }

  get state(): LifeState {
    if (!this.#life) return 'dead';
    if (this.#life.gate.frozen) return 'frozen';
    return this.#life.waiting ? 'waiting' : 'ready';
  }

  /** Whether it waits for a reply, be it that it stands still besides. */
  get waiting(): boolean {
    return this.#life?.waiting ?? false;
  }

  /** Starts with empty memory; the consumer takes up its partitions, or asks its group for some. */
  start(): void {
    const { name, group, spec, world } = this;
    const consumer = spec.reader && group ? new ConsumerSession(world, name, spec.reader, group) : null;
    this.#life = {
      memory: this.program.variant.newMemory(),
      consumer,
      producer: spec.topic === null ? null : new ProducerSession(world, spec.producer),
      request: null,
      stream: { slot: null, position: 0 },
      ids: [],
      connection: null,
      unit: null,
      pausedCall: null,
      waiting: false,
      gate: new FreezeGate(),
      pause: null,
      onResumed: null,
    };
    world.recorder.emit({ kind: 'process', name, state: 'started' });
    consumer?.start();
  }

  /** The process is gone: memory wiped, connections closed, and the server rolls back what was open. */
  async end(state: 'crashed' | 'stopped'): Promise<void> {
    const life = this.#life;
    if (!life) return;
    this.#life = null;
    this.world.recorder.emit({ kind: 'process', name: this.name, state });
    life.consumer?.end(state);
    await life.connection?.hangUp();
    await life.gate.release();
  }

  /** The whole process stands still; its connection stays open. */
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

  /** The server ends its session. Returns whether there was one. */
  async killSession(): Promise<boolean> {
    const connection = this.#life?.connection;
    if (!connection || connection.closed) return false;
    await connection.kill();
    return true;
  }

  seek(partition: number, offset: number): void {
    present(this.#living().consumer, `consumer of ${this.name}`).seek(partition, offset);
  }

  get consumer(): ConsumerSession | null {
    return this.#life?.consumer ?? null;
  }

  /** The operation that it has been made to pause before; null where it has none in hand. */
  get next(): ServerCall | null {
    return this.#life?.pausedCall?.call ?? null;
  }

  /** The number of its latest unit of work, from 1. */
  get unit(): number {
    return this.#lastUnit;
  }

  /** What its program keeps between units of work, and what it has of the outside; null for whoever is dead. */
  get belongings(): (Clients & { readonly memory: unknown }) | null {
    return this.#life;
  }

  /** A client asks something of it; null asks nothing. */
  ask(request: Request | null): void {
    if (request) this.#living().request = request;
  }

  /** Lets the program work until its unit is over, until it dies or has to wait, or before the operation `until`. */
  async runUnit(plan: FaultPlan, until: Pause | null): Promise<RunEnd> {
    const life = this.#living();
    const { variant, knobs } = this.program;
    life.pause = until && { until, seen: 0 };
    life.unit ??= new UnitOfWork(++this.#lastUnit, (send) => variant.unit(this.#ports(life, send), life.memory, knobs));
    return this.#runProgram(plan, life, life.unit);
  }

  async #runProgram(plan: FaultPlan, life: Life, unit: UnitOfWork): Promise<RunEnd> {
    const { pause } = life;
    for (;;) {
      const signal: Signal = life.pausedCall ?? (await unit.next());
      if (signal.kind === 'failed') throw signal.error;
      if (signal.kind === 'ended') {
        life.unit = null;
        life.ids = [];
        life.consumer?.waitInPoll();
        return signal.end;
      }
      // An operation that it has paused before already is not what a second pause means.
      const wasPaused = life.pausedCall !== null;
      life.pausedCall = null;
      if (!wasPaused && pause && countCall(pause, signal.call)) {
        life.pausedCall = signal;
        return 'paused';
      }
      await turnIfDue();
      const result = await sendWithFault(this.world, this.#sender(life, unit.number), signal.call, plan, (late) =>
        this.#resume(life, unit, signal, late, plan),
      );
      if (result.kind === 'dead') return 'dead';
      if (result.kind === 'waiting') {
        life.waiting = true;
        return 'waiting';
      }
      signal.settle(result);
    }
  }

  /** A delayed reply has come: the program goes on. */
  async #resume(
    life: Life,
    unit: UnitOfWork,
    signal: Signal & { kind: 'call' },
    result: ClientResult,
    plan: FaultPlan,
  ): Promise<void> {
    const { onResumed } = life;
    life.waiting = false;
    life.onResumed = null;
    signal.settle(result);
    const end = await this.#runProgram(plan, life, unit);
    if (this.#life !== life || !onResumed) return;
    if (life.waiting) life.onResumed = onResumed;
    else await onResumed(end);
  }

  /** Has `goOn` called once the process waits no more and its run has ended; a crash forgets it. */
  whenResumed(onResumed: (end: RunEnd) => Promise<void>): void {
    this.#living().onResumed = onResumed;
  }

  #living(): Life {
    return present(this.#life, `life of ${this.name}`);
  }

  #sender(life: Life, unit: number): Sender {
    return {
      name: this.name,
      unit,
      isAlive: () => this.#life === life,
      gate: life.gate,
      crash: () => this.end('crashed'),
      onError: (error, operation) => this.#errorSources.set(error, operation),
    };
  }

  #ports(life: Life, send: (call: ServerCall) => Promise<unknown>): Ports {
    const { name, world, spec, database } = this;
    return {
      ...portsOf({ name, world, topic: spec.topic, database }, life, send),
      conclude: (record, outcome, error) => this.#conclude(record, outcome, error),
    };
  }

  #conclude(record: ConsumedRecord, outcome: Outcome, error: unknown): void {
    const source = typeof error === 'object' && error !== null ? this.#errorSources.get(error) : undefined;
    present(this.#living().consumer, `consumer of ${this.name}`).conclude(record, outcome, this.#lastUnit, {
      errorFrom: error === undefined ? null : (source ?? 'other'),
      reason: source === undefined && error instanceof Error ? error.message : null,
    });
  }
}

/** Takes note that a program has come to `call`. */
function countCall(pause: NonNullable<Life['pause']>, { name }: ServerCall): boolean {
  const { until } = pause;
  return until === 'next' || (name === until.operation && ++pause.seen === until.occurrence);
}
