import { assertDefined, Bug } from '../../../common/base/assert.ts';
import { yieldIfDue } from '../../../common/base/event-loop.ts';
import { BUILT_IN_OPERATIONS, IMPLICIT_COMMIT, type Operation, type Outcome } from '../../../common/model/names.ts';
import { recordName } from '../../../common/model/record.ts';
import type { Database } from '../../../servers/postgres/database.ts';
import { withSite } from '../../../servers/postgres/error-site.ts';
import type { ChannelNotification } from '../../../servers/postgres/notifications.ts';
import type { ConsumedRecord, Ports, Request } from '../../programs/ports.ts';
import type { WorkResult } from '../../programs/program.ts';
import { programOf } from '../../programs/registry.ts';
import type { ResolvedVariant } from '../../programs/resolve-variant.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { GroupSpec, ProcessSpec } from '../../scenario/setup.ts';
import type { Connection } from '../clients/connection.ts';
import type { ConsumerSession, StartOptions } from '../clients/consumer-session.ts';
import { ProducerSession } from '../clients/producer-session.ts';
import { DriverCall } from '../external-handler/driver-call.ts';
import { ProgramHost } from '../external-handler/program-host.ts';
import { canDeferCommit } from '../operations/autocommit-writes.ts';
import { FaultPlan } from '../operations/fault-plan.ts';
import type { ClientResult } from '../operations/pending-operation.ts';
import { sendWithFault } from '../operations/send-with-fault.ts';
import type { ServerCall } from '../operations/server-call.ts';
import { SqlCall } from '../operations/sql-call.ts';
import { settleOrDeferCommit } from './implicit-commit.ts';
import { NotificationWait } from './notification-wait.ts';
import { type Incarnation, Participant } from './participant.ts';
import { type Pause, PauseCounter } from './pause.ts';
import { endsPollLoop } from './poll-errors.ts';
import { type Clients, createPorts, type ProcessWorld } from './process-ports.ts';
import { RequestQueue } from './request-queue.ts';
import { type CallSignal, type ProgramSignal, UnitOfWork } from './unit-of-work.ts';

interface ProcessIncarnation extends Clients {
  readonly memory: unknown;
  readonly host: ProgramHost | null;
  unit: UnitOfWork | null;
  /** The request that the paused program sends next. */
  pausedCall: CallSignal | null;
  /** Whether the program waits for the reply to a delayed or blocked request. */
  waiting: boolean;
  pause: PauseCounter | null;
  codeLine: number | null;
  /** Whether that line has sent nothing yet. A BEGIN with an isolation level sends two statements. */
  startsLine: boolean;
  readonly wait: NotificationWait;
  /** See `whenResumed`. */
  onResumed: ((end: UnitRunResult) => Promise<void>) | null;
}

export interface VolatileState extends Pick<ProcessIncarnation, 'memory' | 'stream' | 'ids' | 'producer'> {
  readonly connection: Connection | null;
  /** The next request that the program has not taken yet. */
  readonly request: Request | null;
}

/** Why `runUnit` returned. */
export type UnitRunResult = WorkResult | 'dead' | 'waiting' | 'paused';

/** The name of a process's only database session. */
const defaultSession = '';

/** A participant that runs a program, one unit of work at a time. */
export class Process extends Participant<ProcessIncarnation> {
  override readonly world: ProcessWorld & {
    readonly options: { readonly scenario: Scenario; readonly branch: BranchSpec };
  };
  readonly spec: ProcessSpec;
  readonly program: ResolvedVariant;
  /** The lines of inline code that the program has reached, including those that send nothing. */
  readonly reachedLines = new Set<number>();
  /** Set while a `start` step waits for the group. A module loads afterwards, so that an entry joins with its partitions. */
  isJoining = false;
  /** Whether it has ended by itself, after which its supervisor restarts it. */
  hasExited = false;
  #lastUnit = 0;
  /** The id of the operation that caused each error, for errors that the program passes to `conclude`. */
  readonly #errorSources = new WeakMap<object, number>();

  constructor(
    world: ProcessWorld & {
      readonly options: { readonly scenario: Scenario; readonly branch: BranchSpec };
    },
    spec: ProcessSpec,
    program: ResolvedVariant,
    group: GroupSpec | null,
    database: Database | null,
  ) {
    super(world, spec, new Map(database ? [[defaultSession, database]] : []), group);
    this.world = world;
    this.spec = spec;
    this.program = program;
  }

  protected createIncarnation({ consumer, connections, gate }: Incarnation): ProcessIncarnation {
    const { spec, world } = this;
    this.hasExited = false;
    const database = this.databases.get(defaultSession);
    const sends = spec.topic !== null || spec.sendsTo.length > 0 || spec.module !== undefined;
    const needsProducer = sends || this.group?.deadLetter !== undefined;
    return {
      consumer,
      connections,
      gate,
      memory: this.program.variant.newMemory(),
      host:
        spec.externalHandler && database
          ? new ProgramHost(world, spec, spec.externalHandler, database, this.group?.deadLetter)
          : null,
      producer: needsProducer ? new ProducerSession(world, spec.name, spec.producer) : null,
      requests: new RequestQueue(),
      stream: { slot: null, position: 0 },
      ids: [],
      unit: null,
      pausedCall: null,
      waiting: false,
      pause: null,
      codeLine: null,
      startsLine: false,
      wait: new NotificationWait(world, connections),
      onResumed: null,
    };
  }

  protected startConsumer(consumer: ConsumerSession, options: StartOptions): void {
    consumer.start(options);
  }

  /** The external handler's host; null if the process is dead or runs a built-in program. */
  get host(): ProgramHost | null {
    return this.incarnation?.host ?? null;
  }

  override async end(state: 'crashed' | 'stopped'): Promise<void> {
    const { host } = this;
    await host?.kill();
    await super.end(state);
    await host?.connections.disconnectAll();
  }

  /** An external handler may have no connection between records, so the step succeeds even without one. */
  override async killSession(session: string): Promise<boolean> {
    if (!this.host) return super.killSession(session);
    await this.host.connections.killSessions();
    return true;
  }

  get waiting(): boolean {
    return this.incarnation?.waiting ?? false;
  }

  /** Null if the process is dead. */
  get notificationWait(): NotificationWait | null {
    return this.incarnation?.wait ?? null;
  }

  /** Whether the process waits for a notification. */
  get isAsleep(): boolean {
    return this.incarnation?.wait.isAsleep ?? false;
  }

  /** Whether the end of a run must not restart it, because that would hide a module's dead loop or consumer. */
  get isLeftRunning(): boolean {
    return false;
  }

  /** Call it before `isLeftRunning`. Lets an idle entry close the connections that would not keep it running for long. */
  async expireIdleHandles(): Promise<void> {}

  /** Takes the notifications of one commit. Returns whether they end a `wait`. */
  receiveNotifications(connection: Connection, _notifications: readonly ChannelNotification[]): boolean {
    return this.incarnation?.wait.receive(connection) ?? false;
  }

  seek(partition: number, offset: number, topic: string | null = null): void {
    assertDefined(this.requireIncarnation().consumer, `consumer of ${this.name}`).seek(partition, offset, topic);
  }

  /** The request that the process sends next; null unless it is paused. */
  get nextCall(): ServerCall | null {
    return this.incarnation?.pausedCall?.call ?? null;
  }

  /** The line of inline code that sends `nextCall`, from 1. */
  get codeLine(): number | null {
    return this.incarnation?.codeLine ?? null;
  }

  protected override get pausedLine(): number | null {
    return this.nextCall && this.codeLine;
  }

  /** Whether the process can pause between `call` and its implicit commit. */
  isAutocommitWrite(call: ServerCall | null): call is SqlCall {
    if (!(call instanceof SqlCall) || !call.isAutocommit) return false;
    // A statement that waits for the program's own transaction finishes while the program runs, so it cannot pause.
    if (this.host?.connections.drivers.some(({ transaction }) => transaction !== 'none')) return false;
    return canDeferCommit(call.request.statement, this.world.options.scenario);
  }

  /** The 1-based number of the latest unit of work. */
  get unit(): number {
    return this.#lastUnit;
  }

  /** The program's memory and the state of its clients, for inspection; null if the process is dead. */
  get volatileState(): VolatileState | null {
    if (!this.incarnation) return null;
    const { memory, connections, stream, requests, ids, producer } = this.incarnation;
    return { memory, connection: connections.latest(), stream, request: requests.waiting[0] ?? null, ids, producer };
  }

  /** Lets a poller continue if it stopped at its limit of busy passes. */
  keepPolling(): void {
    if (this.incarnation) this.program.variant.keepPolling?.(this.incarnation.memory);
  }

  get hasReachedLimit(): boolean {
    return Boolean(this.incarnation && this.program.variant.hasReachedLimit?.(this.incarnation.memory));
  }

  /** Hands the process an incoming request, which waits behind the earlier ones. Null adds none. */
  submitRequest(request: Request | null): void {
    if (request) this.requireIncarnation().requests.waiting.push(request);
  }

  /** Whether the program is in the middle of a unit of work. */
  get isInUnit(): boolean {
    return Boolean(this.incarnation?.unit);
  }

  /** Where auto-commit is only the default, the process finishes its batch before it closes its consumer. */
  override get closesGracefully(): boolean {
    const { consumer } = this;
    const finishesBatchFirst = consumer?.spec.defaults?.autoCommit && !consumer.polled.isEmpty;
    return !finishesBatchFirst && super.closesGracefully;
  }

  /** Whether a graceful shutdown has something to finish: a unit of work, the rest of a batch, or a request. */
  get hasAcceptedWork(): boolean {
    return this.isWorking || this.consumer?.polled.next !== undefined || this.unfinishedRequests.length > 0;
  }

  /** Whether it is in the middle of its work. A process that sleeps, or pauses before its next fetch, is not. */
  get isWorking(): boolean {
    const nextOperation = this.nextCall?.name;
    return this.isInUnit && !this.isAsleep && nextOperation !== 'fetch' && nextOperation !== 'wait';
  }

  /** The request in progress, and then those that wait for it. */
  get unfinishedRequests(): readonly Request[] {
    const { current, waiting = [] } = this.incarnation?.requests ?? {};
    return current && this.isInUnit ? [current, ...waiting] : waiting;
  }

  /** Runs the program until its unit of work ends, it dies, it has to wait, or it reaches the operation `until`. */
  async runUnit(plan: FaultPlan, until: Pause | null): Promise<UnitRunResult> {
    const incarnation = this.requireIncarnation();
    const { variant, programOptions } = this.program;
    if (this.isAsleep) return 'idle';
    incarnation.pause = until && new PauseCounter(until);
    incarnation.unit ??= new UnitOfWork(++this.#lastUnit, (send) =>
      variant.unit(this.#buildPorts(incarnation, send), incarnation.memory, programOptions),
    );
    return this.#runProgram(plan, incarnation, incarnation.unit);
  }

  async #runProgram(plan: FaultPlan, incarnation: ProcessIncarnation, unit: UnitOfWork): Promise<UnitRunResult> {
    const { pause } = incarnation;
    for (;;) {
      const signal: ProgramSignal = incarnation.pausedCall ?? (await unit.next());
      if (signal.kind === 'failed')
        throw withSite(signal.error, { session: this.name, line: incarnation.codeLine ?? 0 });
      if (signal.kind === 'ended') {
        this.world.driverSessions.throwIfUnsupported();
        incarnation.unit = null;
        incarnation.ids = [];
        incarnation.consumer?.finishUnit();
        return signal.end;
      }
      const driverCall = signal.call instanceof DriverCall ? signal.call : null;
      if (!driverCall) assertDeclared(this.spec, signal.call);
      // Never pause twice before the same request.
      const wasPaused = incarnation.pausedCall !== null;
      incarnation.pausedCall = null;
      const mayPause = !wasPaused && !driverCall?.isPassive;
      const codeLine = incarnation.codeLine ?? undefined;
      const reachesPause = mayPause && pause?.reaches(signal.call.name, codeLine, incarnation.startsLine);
      incarnation.startsLine = false;
      if (reachesPause || incarnation.wait.isAsleep) {
        incarnation.pausedCall = signal;
        return reachesPause ? 'paused' : 'handled';
      }
      if (pause?.awaitsImplicitCommit && this.isAutocommitWrite(signal.call))
        signal.call.defersCommit =
          pause.reaches(IMPLICIT_COMMIT, codeLine) && !plan.hasFaultFor(signal.call.name, codeLine);
      await yieldIfDue();
      const sender = this.createSender(incarnation, {
        unit: unit.number,
        codeLine,
        onError: (error, operation) => this.#errorSources.set(error, operation),
      });
      let keepsRunning = false;
      const faults = driverCall?.isPassive ? new FaultPlan([]) : plan;
      const result = await sendWithFault(this.world, sender, signal.call, faults, async (lateResult) => {
        if (!keepsRunning) await this.#resume(incarnation, unit, signal, lateResult, plan);
      });
      if (result.kind === 'dead' || (await this.exitIfPollFailed(signal.call, result))) return 'dead';
      // Only the program itself can release a lock that one of its connections holds.
      keepsRunning = result.kind === 'waiting' && driverCall?.isBlockedByOwnProgram === true;
      if (result.kind === 'waiting' && !keepsRunning) {
        incarnation.waiting = true;
        return 'waiting';
      }
      incarnation.pausedCall = await settleOrDeferCommit(
        signal,
        keepsRunning ? { kind: 'value', value: null } : result,
      );
      if (incarnation.pausedCall) return 'paused';
    }
  }

  /** Closes the consumer and ends the process, if the result is an error that ends its poll loop. */
  protected async exitIfPollFailed(call: ServerCall, result: ClientResult): Promise<boolean> {
    if (!endsPollLoop(call, result, this.spec, this.world.options.branch)) return false;
    this.hasExited = true;
    await this.end('stopped');
    return true;
  }

  /** Continues the program after a late reply. */
  async #resume(
    incarnation: ProcessIncarnation,
    unit: UnitOfWork,
    signal: CallSignal,
    result: ClientResult,
    plan: FaultPlan,
  ): Promise<void> {
    // The drain can restart a process between the end of its lock wait and this call, which kills an external handler.
    if (incarnation.host && this.incarnation !== incarnation) return;
    const { onResumed } = incarnation;
    incarnation.waiting = false;
    incarnation.onResumed = null;
    incarnation.pausedCall = await settleOrDeferCommit(signal, result);
    const end = incarnation.pausedCall ? 'paused' : await this.#runProgram(plan, incarnation, unit);
    if (this.incarnation !== incarnation || !onResumed) return;
    if (incarnation.waiting) incarnation.onResumed = onResumed;
    else await onResumed(end);
  }

  /** Calls `onResumed` once the waiting program has continued and its run has ended. A crash drops the callback. */
  whenResumed(onResumed: (end: UnitRunResult) => Promise<void>): void {
    this.requireIncarnation().onResumed = onResumed;
  }

  #buildPorts(incarnation: ProcessIncarnation, send: (call: ServerCall) => Promise<unknown>): Ports {
    const { name, world, spec } = this;
    return {
      ...createPorts({ name, world, topic: spec.topic }, incarnation, send),
      inline: {
        checksCommitOrder: world.recorder.monitor.checks('contiguous-checkpoint'),
        atLine: (line) => {
          incarnation.codeLine = line;
          incarnation.startsLine = line !== null;
          if (line !== null) this.reachedLines.add(line);
        },
        reportFailure: (missingName) => world.recorder.emit({ kind: 'code-failed', actor: name, missingName }),
        identifyRecord: (record) => world.recorder.eventIdOf(record) ?? recordName(record),
        wait: async (milliseconds) => (await send(incarnation.wait.createCall(milliseconds))) === true,
      },
      externalHandler: incarnation.host?.handler(send),
      conclude: (record, outcome, error) => this.#reportOutcome(record, outcome, error),
    };
  }

  #reportOutcome(record: ConsumedRecord, outcome: Outcome, error: unknown): void {
    const source = typeof error === 'object' && error !== null ? this.#errorSources.get(error) : undefined;
    assertDefined(this.requireIncarnation().consumer, `consumer of ${this.name}`).conclude(
      record,
      outcome,
      this.#lastUnit,
      {
        errorFrom: error === undefined ? null : (source ?? 'other'),
        reason: source === undefined && error instanceof Error ? error.message : null,
      },
    );
  }
}

const builtInNames: ReadonlySet<Operation> = new Set([...BUILT_IN_OPERATIONS, IMPLICIT_COMMIT]);

/**
 * Asserts that the program declares this statement. The SQL port cannot check this, because the program would catch the
 * `Bug` like any other error.
 */
function assertDeclared(spec: ProcessSpec, { name }: ServerCall): void {
  if (builtInNames.has(name) || Object.hasOwn(programOf(spec).statements, name)) return;
  throw new Bug(
    `program ${spec.program} sent the undeclared statement "${name}"; ` +
      'add it to `statements` and `sends` in its program.ts',
  );
}
