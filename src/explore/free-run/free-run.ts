import { present } from '../../base/assert.js';
import { limits } from '../../base/limits.js';
import type { ExpectationChecker } from '../../engine/expectations/expectation-checker.js';
import { FaultPlan } from '../../engine/operations/fault-plan.js';
import { Actor } from '../../engine/participants/actor.js';
import { NoValue } from '../../engine/participants/memory.js';
import type { Process, RunEnd } from '../../engine/participants/process.js';
import { StepExecutor } from '../../engine/steps/step-executor.js';
import type { World } from '../../engine/world/world.js';
import { KafkaRefusal } from '../../kafka/errors.js';
import type { FaultKind } from '../../model/fault.js';
import type { Operation } from '../../model/names.js';
import { isApplied } from '../../model/names.js';
import { recordName } from '../../model/record.js';
import { sessionName } from '../../model/session-name.js';
import { rowCountOf } from '../../model/sql.js';
import type { Request } from '../../programs/ports.js';
import type { ScheduledFault } from '../../scenario/generate/schedule.js';
import type { OperationDone, TraceEvent } from '../../trace/event.js';
import { ActorLoop } from './actor-loop.js';
import type { ActorPlan } from './actor-plan.js';
import { faultOf, type Move } from './move.js';
import { initialLoopState, type ProcessLoop } from './process-loop.js';
import { RepliesSeen } from './replies-seen.js';
import {
  type LocalState,
  mayStartAtOtherOffset,
  nextActionOf,
  type ParticipantSessions,
  positionsOf,
  readsChanges,
  type SharedState,
} from './run-state.js';
import type { Script } from './script.js';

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
  readonly waits: boolean;
}

/**
 * A run in which the caller, not the scenario, decides the order of moves. Processes pause before each operation and
 * actors before each step. `localStateOf` gives a participant's next action, and `take` plays it.
 */
export class FreeRun {
  readonly #executor: StepExecutor;
  readonly #loops = new Map<string, ProcessLoop>();
  readonly #actors = new Map<string, ActorLoop>();
  readonly #replies = new RepliesSeen();
  /** The last unit of work in which each participant read or wrote rows. */
  readonly #lastUnitWithRows = new Map<string, number>();

  constructor(
    readonly world: World,
    expectations: ExpectationChecker,
    { requests }: Script,
    plans: ReadonlyMap<string, ActorPlan>,
  ) {
    this.#executor = new StepExecutor(world, expectations);
    for (const [name, plan] of plans) {
      const actor = world.participant(name);
      if (actor instanceof Actor) this.#actors.set(name, new ActorLoop(actor, plan, this.#executor, this.#replies));
    }
    for (const process of world.processes.values()) {
      this.#loops.set(process.name, {
        ...initialLoopState,
        process,
        requests: requests.get(process.name) ?? [],
        currentRequest: null,
      });
    }
  }

  /** Runs every process up to its first operation. */
  async begin(): Promise<void> {
    for (const loop of this.#loops.values()) await this.#runToNextOperation(loop);
  }

  /** Actors first, then processes, in a fixed order. */
  get participants(): readonly ParticipantSessions[] {
    return [...this.#actors.keys(), ...this.#loops.keys()].map((name) => {
      const participant = this.world.participant(name);
      const sessions = participant instanceof Actor ? [...participant.databases.keys()] : [''];
      return { name, sessions: sessions.map((session) => sessionName(name, session)) };
    });
  }

  get shared(): SharedState {
    const { recorder, inFlight, idCount, slots, processes } = this.world;
    const { world } = recorder.monitor;
    const logs = [...world.partitions.values()].flat();
    const changes = [...processes.values()].filter(readsChanges).map(({ name }) => slots.backlogOf(name));
    return {
      fingerprint: [world.fingerprint(), idCount, changes],
      endOffsets: Object.fromEntries(logs.map(({ topic, partition, end }) => [`${topic}-${partition}`, end])),
      senders: inFlight.senders,
      dependsOnNames: inFlight.size > 0 || changes.some((unread) => unread !== null),
    };
  }

  localStateOf(name: string): LocalState {
    const { world: state } = this.world.recorder.monitor;
    const actor = this.#actors.get(name);
    const isGroupMember = state.processes.get(name)?.partitions === null;
    const { isIdle } = actor ?? this.#loopOf(name);
    const { waiting } = this.world.participant(name);
    const changedBy = isGroupMember ? 'anything' : isIdle ? 'wake-up' : waiting ? 'unblocking' : 'nothing';
    if (actor) {
      const mayStartElsewhere = !this.#replies.hasPolled(name) && mayStartAtOtherOffset(state, name);
      const fingerprint = [actor.fingerprint, state.fingerprintOf(name), mayStartElsewhere];
      return { fingerprint, ...actor.nextMove, occurrence: 1, changedBy };
    }
    const loop = this.#loopOf(name);
    const next = nextActionOf(loop.process);
    return {
      fingerprint: [this.#fingerprintOf(loop), state.fingerprintOf(name)],
      next,
      occurrence: this.#replies.count(name, loop.process.unit, next) + 1,
      fetchPositions: next === 'fetch' ? positionsOf(state, name) : null,
      fetchesAnyPartition: true,
      changedBy,
    };
  }

  /** @throws StepNotReady if the step cannot be taken yet. The caller must then discard this run. */
  async take(move: Move): Promise<MoveResult> {
    const { actor, action, fault, firstPartition } = move;
    const { world } = this;
    const from = world.recorder.events.length;
    if (action === 'fetch') this.#executor.setFirstPartition(actor, firstPartition ?? null);
    let stepFaults: ScheduledFault[] = [];
    if (action === 'step') stepFaults = await this.#step(move);
    else if (action === 'arrival') await world.inFlight.deliverNextFrom(actor);
    else if (action === 'restart' && this.#actors.has(actor)) await this.#actors.get(actor)?.restart();
    else if (action === 'restart') {
      const loop = this.#loopOf(actor);
      loop.process.start();
      Object.assign(loop, initialLoopState);
    } else await this.#operate(this.#loopOf(actor), fault);
    await world.lockWaits.resumeSenders();
    for (const event of world.recorder.events.slice(from)) {
      if (event.kind === 'operation' && touchedRows(event)) this.#lastUnitWithRows.set(event.actor, event.unit);
    }
    const wakesIdle = world.recorder.events.slice(from).some((event) => this.#wakesIdle(event));
    for (const loop of this.#loops.values()) {
      if (wakesIdle && loop.process.name !== actor) loop.isIdle = false;
      await this.#runToNextOperation(loop);
    }
    const events = world.recorder.events.slice(from);
    for (const event of events) this.#replies.record(event);
    for (const [name, loop] of this.#actors) {
      if (wakesIdle && name !== actor) loop.isIdle = false;
      loop.advance(events);
    }
    return { events, wakesIdle, stepFaults };
  }

  /** Delivers all requests in flight, restarts every process once and runs until all are idle. */
  async drain(): Promise<void> {
    const { world } = this;
    await world.inFlight.deliverAll();
    await world.lockWaits.resumeSenders();
    await this.#executor.drain();
    await world.lockWaits.resumeSenders();
    world.recorder.emit({
      kind: 'run-ended',
      unfinished: world.unfinishedParticipants(),
      blocked: world.blockedSessions(),
    });
  }

  get processes(): readonly string[] {
    return [...this.#loops.keys()];
  }

  statusOf(name: string): ProcessStatus {
    const { process, currentRequest } = this.#loopOf(name);
    return {
      unit: process.unit,
      request: currentRequest,
      next: process.nextCall?.name ?? null,
      waits: process.state === 'waiting',
    };
  }

  /** The index of the actor's next step in the original branch. */
  nextStep(actor: string): number | null {
    return this.#actors.get(actor)?.nextStep?.index ?? null;
  }

  /** Everything in a process that can affect its later moves. The search ignores any other difference. */
  #fingerprintOf(loop: ProcessLoop): unknown {
    const { process, requests, currentRequest, isIdle, isStopped, hadFault, memory, failedAttempts } = loop;
    const { name, unit, state, volatileState } = loop.process;
    const { connection, stream, request, ids } = volatileState ?? {};
    const client = connection && [connection.lostInTransaction, connection.killed, connection.clientInTransaction];
    const status = [state, requests, currentRequest, isIdle, isStopped, hadFault, failedAttempts, request, ids];
    return [
      status,
      memory,
      this.#replies.fingerprint(name, unit),
      client,
      readsChanges(process) && stream?.slot && stream.position,
    ];
  }

  #loopOf(name: string): ProcessLoop {
    return present(this.#loops.get(name), `process ${name}`);
  }

  async #step(move: Move): Promise<ScheduledFault[]> {
    try {
      return await present(this.#actors.get(move.actor), `actor ${move.actor}`).step(move);
    } catch (error) {
      if (error instanceof NoValue || error instanceof KafkaRefusal) throw new StepNotReady(error.message);
      throw error;
    }
  }

  async #operate(loop: ProcessLoop, kind: FaultKind | null): Promise<void> {
    const { name } = present(loop.process.nextCall, `operation of ${loop.process.name}`);
    const faults = kind === null ? [] : [{ line: 0, operation: name, fault: faultOf(kind, name), occurrence: 1 }];
    loop.hadFault ||= kind !== null;
    this.#afterRun(loop, await loop.process.runUnit(new FaultPlan(faults), 'next'));
  }

  async #runToNextOperation(loop: ProcessLoop): Promise<void> {
    const { process } = loop;
    while (process.state === 'ready' && !process.nextCall && !loop.isIdle && !loop.isStopped) {
      const [request = null, ...requests] = loop.requests;
      process.submitRequest(request);
      loop.currentRequest = request;
      loop.requests = requests;
      loop.memory = JSON.stringify(process.volatileState?.memory);
      this.#afterRun(loop, await process.runUnit(new FaultPlan([]), 'next'));
    }
  }

  /** Whether an idle process may find work after this event. */
  #wakesIdle(event: TraceEvent): boolean {
    if (event.kind !== 'operation') {
      return event.kind === 'rows-committed' || event.kind === 'process' || event.kind === 'session-ended';
    }
    if (event.name !== 'rollback' && event.name !== 'commit') return false;
    const actor = this.#actors.get(event.actor);
    if (actor?.plan.role) return actor.mayHoldLocks;
    // The end of a transaction releases row locks only if it touched rows.
    return this.#lastUnitWithRows.get(event.actor) === event.unit;
  }

  /** The name of the process's last concluded record if it was not applied, otherwise an empty string. */
  #unknownRecord({ name }: Process): string {
    const last = this.world.recorder.events.findLast((event) => event.kind === 'concluded' && event.process === name);
    return last?.kind === 'concluded' && !isApplied(last.outcome) ? recordName(last.record) : '';
  }

  #afterRun(loop: ProcessLoop, end: RunEnd): void {
    const { process, hadFault, failedAttempts } = loop;
    if (end === 'waiting') process.whenResumed(async (later) => this.#afterRun(loop, later));
    if (end === 'paused' || end === 'waiting') return;
    loop.hadFault = false;
    loop.isIdle = end === 'idle' && !hadFault;
    loop.isStopped = end === 'stopped';
    const record = end === 'handled' && !hadFault ? this.#unknownRecord(process) : '';
    loop.failedAttempts = {
      record,
      times: record === '' ? 0 : record === failedAttempts.record ? failedAttempts.times + 1 : 1,
    };
    loop.isStopped ||= loop.failedAttempts.times >= limits.explore.failedAttempts;
  }
}

function touchedRows({ name, result }: OperationDone): boolean {
  return name !== 'fetch' && result?.kind === 'sql' && (result.rows.length > 0 || (rowCountOf(result.tag) ?? 0) > 0);
}
