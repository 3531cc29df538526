import { assertDefined } from '../../common/base/assert.ts';
import { type FaultKind, REBALANCE, SHUTDOWN } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import { isEntryConsumer } from '../../common/model/program-module.ts';
import { sessionName } from '../../common/model/session-name.ts';
import { KafkaRejection } from '../../servers/kafka/errors.ts';
import { invariantSessionName } from '../../simulator/engine/expectations/custom-invariants.ts';
import type { ExpectationChecker } from '../../simulator/engine/expectations/expectation-checker.ts';
import { findInvalidSql, InvalidSqlFound } from '../../simulator/engine/expectations/invalid-sql.ts';
import { Actor } from '../../simulator/engine/participants/actor.ts';
import { NoValue } from '../../simulator/engine/participants/memory.ts';
import { StepExecutor } from '../../simulator/engine/steps/step-executor.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { ScheduledFault } from '../../simulator/scenario/generate/schedule.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { RecordRef, TraceEvent } from '../../simulator/trace/event.ts';
import { ActorLoop } from './actor-loop.ts';
import { ClockLoop } from './clock-loop.ts';
import { ErrorTracker } from './error-tracker.ts';
import { hasTrait } from './event-traits.ts';
import type { KafkaLosses } from './kafka-losses.ts';
import type { ExplorableModule, ModuleLoop } from './module-loop.ts';
import { clockName, extendsSlowStatement, listRetriedFaults, type Move } from './move.ts';
import { ModulePause } from './pause.ts';
import { collectLogEnds, consumerPositions, mayStartAtOtherOffset } from './positions.ts';
import { ProcessLoop } from './process-loop.ts';
import { RepliesSeen } from './replies-seen.ts';
import type { RunPlan } from './run-plan.ts';
import {
  canUnblockMembers,
  computeBrokerScope,
  type LocalState,
  nextActionOf,
  type ParticipantSessions,
  readsChanges,
  type SharedState,
  touchedRows,
} from './run-state.ts';
import type { Script } from './script.ts';
import { findSharingReaders } from './standby.ts';

/** The step refers to something that does not exist yet, such as a value that another actor's step provides. */
export class StepNotReady extends Error {
  override readonly name = 'StepNotReady';
}

export interface MoveResult {
  readonly events: readonly TraceEvent[];
  /** Whether idle processes should look for work again. */
  readonly wakesIdle: boolean;
  /** The faults that fired in an actor's step. The list may grow after a lock wait. */
  readonly stepFaults: ScheduledFault[];
}

export interface ProcessStatus {
  readonly unit: number;
  readonly request: Request | null;
  readonly next: Operation | null;
  readonly isWaiting: boolean;
  /** The record that would be redelivered. */
  readonly failedRecord: RecordRef | undefined;
}

/**
 * A run in which the caller, not the scenario, decides the order of moves. Processes pause before each operation and
 * actors before each step. `localStateOf` gives a participant's next action, and `take` runs it.
 */
export class FreeRun {
  readonly world: World;
  readonly losses: KafkaLosses;
  readonly clock: ClockLoop;
  readonly errors: ErrorTracker | null;
  readonly ignoredInvariants: readonly string[];
  /** Actors first, then processes, then the clock if it has moves. */
  readonly participants: readonly ParticipantSessions[];
  /** The moves taken so far. */
  readonly moves: Move[] = [];
  readonly #script: Script;
  readonly #executor: StepExecutor;
  readonly moduleLoops = new Map<string, ModuleLoop>();
  readonly #processLoops = new Map<string, ProcessLoop>();
  readonly #actorLoops = new Map<string, ActorLoop>();
  readonly #replies = new RepliesSeen();
  /** The last unit of work in which each participant read or wrote rows. */
  readonly #lastUnitWithRows = new Map<string, number>();
  readonly #sharingReaders: ReadonlyMap<string, string>;
  readonly #standbys = new Set<string>();
  /** Its client sees the timestamps of records. */
  readonly #hasEntryConsumer: boolean;
  #settledEventCount = 0;

  constructor(
    world: World,
    expectations: ExpectationChecker,
    losses: KafkaLosses,
    { script, plans, time, lateTime, redeliverableProcesses, tracksErrors, ignoredInvariants, hasPause }: RunPlan,
  ) {
    this.world = world;
    this.losses = losses;
    this.ignoredInvariants = ignoredInvariants ?? [];
    this.errors = tracksErrors ? new ErrorTracker(world) : null;
    const pause = hasPause && world.modules ? new ModulePause(this.moduleLoops) : null;
    this.clock = new ClockLoop(world, time.isClockRead ? script.advances : [], time, lateTime, pause);
    this.#script = script;
    this.#hasEntryConsumer = world.options.scenario.processes.some(isEntryConsumer);
    this.#executor = new StepExecutor(world, expectations);
    for (const [name, plan] of plans) {
      const actor = world.participant(name);
      if (actor instanceof Actor) this.#actorLoops.set(name, new ActorLoop(actor, plan, this.#executor, this.#replies));
    }
    for (const [name, process] of world.processes) {
      const requests = script.requests.get(name) ?? [];
      const getsRedelivery = redeliverableProcesses.includes(name);
      const parameters = [process, requests, getsRedelivery, this.#replies, world.sharesDatabase(name)] as const;
      const moduleLoop = (process.spec.module as ExplorableModule | undefined)?.createLoop(...parameters);
      if (moduleLoop) this.moduleLoops.set(name, moduleLoop);
      this.#processLoops.set(name, moduleLoop ?? new ProcessLoop(...parameters));
    }
    this.#sharingReaders = findSharingReaders(world.recorder.monitor.world, this.processes);
    // The queries that check a commit are part of the move that made it.
    const checkSessions = world.options.branch.customInvariants
      .filter(({ when }) => when === 'always')
      .map(invariantSessionName);
    const participants = [...this.#actorLoops.keys(), ...this.#processLoops.keys()].map((name) => {
      const participant = world.participant(name);
      const sessions = participant instanceof Actor ? [...participant.databases.keys()] : [''];
      const names = this.moduleLoops.get(name)?.sessions ?? sessions.map((session) => sessionName(name, session));
      return { name, sessions: [...names, ...checkSessions] };
    });
    const hasClock = this.clock.advances.length > 0 || redeliverableProcesses.length > 0 || world.modules !== null;
    this.participants = hasClock ? [...participants, { name: clockName, sessions: [] }] : participants;
  }

  /** Runs every process up to its first operation. */
  async begin(): Promise<void> {
    await this.world.checkCommits();
    for (const loop of this.#processLoops.values()) await loop.runToNextOperation();
  }

  get shared(): SharedState {
    const { recorder, inFlight, idCount, slots, processes } = this.world;
    const { world } = recorder.monitor;
    const slotBacklogs = [...processes.values()].filter(readsChanges).map(({ name }) => slots.backlogOf(name));
    const { time } = this.clock;
    const dependsOnTime = time.inSql || time.timedClients.length > 0;
    const scope = computeBrokerScope(this.#script, time);
    return {
      fingerprint: [
        this.world.broker.fingerprint(this.#hasEntryConsumer ? { ...scope, timestamps: true } : scope),
        world.fingerprint(),
        idCount,
        slotBacklogs,
        this.clock.sharedFingerprint,
        this.losses.fingerprintIn(world, time.kafkaDataExpires),
        inFlight.fingerprint,
        this.world.waitingCalls.fingerprint(time.isClockRead),
      ],
      clock: dependsOnTime ? world.clock : null,
      logEnds: collectLogEnds(world),
      senders: inFlight.senders,
      dependsOnNames: inFlight.size > 0 || slotBacklogs.some((unread) => unread !== null),
    };
  }

  localStateOf(name: string): LocalState {
    const { clock } = this;
    if (name === clockName) return clock.localState;
    const { world: state } = this.world.recorder.monitor;
    const actor = this.#actorLoops.get(name);
    const isGroupMember = state.processes.get(name)?.partitions === null;
    const { isIdle } = actor ?? this.#loopOf(name);
    const { waiting, consumer, closesGracefully } = this.world.participant(name);
    let changedBy: LocalState['changedBy'] = canUnblockMembers(state, name) ? 'anything' : 'nothing';
    if (isGroupMember) changedBy = 'anything';
    else if (isIdle) changedBy = 'wake-up';
    else if (waiting || this.moduleLoops.get(name)?.awaitsServer) changedBy = 'unblocking';
    else if (changedBy === 'nothing' && this.#processLoops.get(name)?.awaitsNotifications) changedBy = 'unblocking';
    const clientFingerprint = consumer?.fingerprint ?? null;
    const commonFingerprint = [state.fingerprintOf(name), clock.fingerprintOf(name), clientFingerprint];
    const hasTimer =
      clock.time.timedClients.includes(name) || (clock.time.isClockRead && this.world.waitingCalls.hasSender(name));
    const errors = this.errors?.errorsOf(name) ?? [];
    if (actor) {
      const mayStartElsewhere =
        !this.#replies.hasPolled(name) && (clock.time.kafkaDataExpires || mayStartAtOtherOffset(state, name));
      const fingerprint = [actor.fingerprint, commonFingerprint, mayStartElsewhere];
      return { fingerprint, ...actor.nextMove, closesGracefully, occurrence: 1, changedBy, hasTimer, errors };
    }
    const loop = this.#loopOf(name);
    const { choices, awaitsTimer = false, mayRebalance = false } = this.moduleLoops.get(name) ?? {};
    const isStandby = this.#standbys.has(name);
    const group = isStandby ? undefined : this.#sharingReaders.get(name);
    const staysDown = isStandby || (isIdle && loop.process.hasExited && !this.moduleLoops.has(name));
    const next = staysDown ? null : (choices?.[0]?.action ?? nextActionOf(loop.process));
    const hasBatch = consumer?.polled.next !== undefined;
    const retriedFaults = !choices && listRetriedFaults(loop.process.nextCall?.retryPolicy);
    const mayFetch = !hasBatch && (next === 'fetch' || choices?.at(-1)?.action === 'fetch');
    return {
      fingerprint: [loop.fingerprint, commonFingerprint],
      next,
      isWaiting: loop.process.state === 'waiting',
      ...(group && { standby: { group, isUnused: loop.process.state === 'ready' && !this.#replies.hasPolled(name) } }),
      ...(loop.failedRecord && !clock.hasEnded && { atRest: 'redeliver' }),
      ...(choices && { awaitsTimer, mayRebalance, ...(choices.length > 0 && { choices }) }),
      ...(clock.pause?.mayStraggle(name) && { mayStraggle: true }),
      occurrence: choices ? 1 : this.#replies.count(name, loop.process.unit, next) + 1,
      codeLine: loop.process.codeLine,
      ...(retriedFaults && { retriedFaults }),
      ...(hasBatch && { hasBatch }),
      closesGracefully,
      fetchPositions: mayFetch ? consumerPositions(state, name) : null,
      fetchesAnyPartition: true,
      changedBy,
      hasTimer: hasTimer || loop.process.isAsleep || choices !== undefined,
      errors,
    };
  }

  /** @throws StepNotReady if the step cannot be taken yet. The caller must then discard this run. */
  async take(move: Move): Promise<MoveResult> {
    const { actor, action, fault, firstPartition } = move;
    this.moves.push(move);
    this.clock.pause?.markMoved(actor);
    const firstEventIndex = this.world.recorder.events.length;
    if (action === 'fetch') this.#executor.setFirstPartition(actor, firstPartition ?? null);
    let stepFaults: ScheduledFault[] = [];
    if (fault === SHUTDOWN) await this.#participantLoop(actor).shutDown();
    else if (fault === REBALANCE)
      await this.world.modules?.rebalance(actor, { isEvicted: !move.form, failsHeartbeat: true });
    else if (action === 'step') stepFaults = await this.#step(move, fault);
    else await this.#perform(move, fault);
    this.world.driverSessions.throwIfUnsupported();
    return { ...(await this.#settle(actor, firstEventIndex)), stepFaults };
  }

  async #perform(move: Move, fault: FaultKind | null): Promise<unknown> {
    const { actor } = move;
    switch (move.action) {
      case 'advance':
        return this.clock.advance();
      case 'late-advance':
        return this.#advanceLate(assertDefined(move.milliseconds, 'duration'));
      case 'tick':
        return extendsSlowStatement(move) ? this.#extendSlowStatement() : this.clock.tick(move);
      case 'end':
        return this.clock.end();
      case 'arrival':
        return this.world.inFlight.deliverNextFrom(actor);
      case 'restart':
        return this.#participantLoop(actor).restart();
      case 'stand-by':
        return this.#standBy(move.absent ?? [actor]);
      case 'redeliver':
        return this.#loopOf(actor).redeliver();
      default: {
        // Outside a step, an actor's only operation is the commit of its autocommit write.
        const actorLoop = this.#actorLoops.get(actor);
        return actorLoop ? actorLoop.commit() : this.#loopOf(actor).sendNextOperation(fault, move);
      }
    }
  }

  /** Lets the participants react to what happened outside the schedule, such as the time that a recovery takes. */
  async catchUp(): Promise<void> {
    if (this.#actorLoops.size > 0) await this.#settle(clockName, this.#settledEventCount);
  }

  /**
   * Advances every participant to its next move. `firstEventIndex` is the index of the first event in the move that `mover` just
   * made.
   */
  async #settle(mover: string, firstEventIndex: number): Promise<Omit<MoveResult, 'stepFaults'>> {
    const { world } = this;
    await world.lockWaits.resumeSenders();
    world.deliverNotifications();
    for (const event of world.recorder.events.slice(firstEventIndex)) {
      if (event.kind !== 'operation') continue;
      if (touchedRows(event)) this.#lastUnitWithRows.set(event.actor, event.unit);
      this.errors?.observe(event, this.#processLoops.get(event.actor)?.currentRequest ?? null);
    }
    const wakesIdle = world.recorder.events.slice(firstEventIndex).some((event) => this.#wakesIdle(event));
    for (const loop of this.#processLoops.values()) {
      if (wakesIdle && loop.process.name !== mover) loop.isIdle = false;
      await loop.runToNextOperation();
    }
    await world.checkCommits();
    const events = world.recorder.events.slice(firstEventIndex);
    this.checkSql();
    this.#settledEventCount = world.recorder.events.length;
    for (const event of events) {
      this.#replies.record(event, world.recorder.monitor.world);
      for (const loop of this.#processLoops.values()) loop.observe(event);
    }
    for (const [name, loop] of this.#actorLoops) {
      if (wakesIdle && name !== mover) loop.isIdle = false;
      loop.advance(events);
    }
    return { events, wakesIdle };
  }

  /**
   * Checks the statements since the last move. Code that fails on every attempt changes nothing, so it could pass the search.
   * @throws InvalidSqlFound
   */
  checkSql(): void {
    const { world } = this;
    const [invalid] = findInvalidSql(
      world.recorder.events.slice(this.#settledEventCount),
      world,
      this.#script.originalSteps,
    );
    if (invalid) throw new InvalidSqlFound(invalid, world.options.scenario);
  }

  /** Delivers all requests in flight, restarts every process once and runs until all are idle. */
  async drain(): Promise<void> {
    const { world } = this;
    await world.finishRequests();
    await this.#executor.drain(this.moves[0]?.absent);
    await world.lockWaits.resumeSenders();
    await world.checkCommits();
    world.recorder.emit(world.describeEnd());
    this.#settledEventCount = world.recorder.events.length;
  }

  get processes(): readonly string[] {
    return [...this.#processLoops.keys()];
  }

  /** The actors that have an explicit `join` step. */
  get scriptedMembers(): readonly string[] {
    return [...this.#actorLoops].flatMap(([name, { plan }]) => (plan.hasJoinStep ? name : []));
  }

  statusOf(name: string): ProcessStatus {
    const { process, currentRequest, failedRecord } = this.#loopOf(name);
    return {
      unit: process.unit,
      request: currentRequest,
      next: process.nextCall?.name ?? null,
      isWaiting: process.state === 'waiting',
      failedRecord,
    };
  }

  /** The index in the original branch of the next step of an actor or of the clock. */
  nextStep(actor: string): number | null {
    const step = actor === clockName ? this.clock.next : this.#actorLoops.get(actor)?.nextStep;
    return step?.index ?? null;
  }

  /** See `ActorLoop.hidesFault`. */
  hidesFault(move: Move): boolean {
    return this.#actorLoops.get(move.actor)?.hidesFault(move) ?? false;
  }

  /** The step of an actor's autocommit write that has not committed yet. */
  uncommittedStep(actor: string): Step | null {
    return this.#actorLoops.get(actor)?.uncommittedWrite ?? null;
  }

  #loopOf(name: string): ProcessLoop {
    return assertDefined(this.#processLoops.get(name), `process ${name}`);
  }

  #participantLoop(name: string): ActorLoop | ProcessLoop {
    return this.#actorLoops.get(name) ?? this.#loopOf(name);
  }

  async #standBy(names: readonly string[]): Promise<void> {
    for (const name of names) {
      this.#standbys.add(name);
      await this.#loopOf(name).process.end('crashed');
    }
  }

  async #advanceLate(milliseconds: number): Promise<void> {
    await this.clock.advanceLate(milliseconds);
    for (const loop of this.#processLoops.values()) loop.retry();
  }

  async #extendSlowStatement(): Promise<void> {
    if (!(await this.clock.extendSlowStatement())) throw new StepNotReady('no timer has anything new to do');
  }

  async #step(move: Move, fault: FaultKind | null): Promise<ScheduledFault[]> {
    try {
      return await assertDefined(this.#actorLoops.get(move.actor), `actor ${move.actor}`).step(move, fault);
    } catch (error) {
      if (error instanceof NoValue || error instanceof KafkaRejection) throw new StepNotReady(error.message);
      throw error;
    }
  }

  /** Whether an idle process may find work after this event. */
  #wakesIdle(event: TraceEvent): boolean {
    if (event.kind !== 'operation') return hasTrait(event, 'creates-work');
    if (event.name !== 'rollback' && event.name !== 'commit') return false;
    const actor = this.#actorLoops.get(event.actor);
    // Otherwise, idle relays that poll with an UPDATE would wake each other forever.
    if (actor?.uncommittedWrite) return false;
    if (actor?.plan.role) return actor.mayHoldLocks;
    // The end of a transaction releases row locks only if it touched rows.
    return this.#lastUnitWithRows.get(event.actor) === event.unit;
  }
}
