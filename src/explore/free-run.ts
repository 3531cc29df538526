import { present } from '../base/assert.js';
import { limits } from '../base/limits.js';
import { Actor } from '../engine/actor.js';
import type { Judge } from '../engine/expectations.js';
import { FaultPlan } from '../engine/fault-plan.js';
import { NoValue } from '../engine/memory.js';
import type { Process, RunEnd } from '../engine/process.js';
import { sessionName } from '../engine/session-name.js';
import { StepExecutor } from '../engine/step-executor.js';
import type { World } from '../engine/world.js';
import { KafkaRefusal } from '../kafka/errors.js';
import type { FaultKind } from '../model/fault.js';
import { ACTOR_STEPS, type Operation } from '../model/names.js';
import { recordName } from '../model/record.js';
import { rowCountOf } from '../model/sql.js';
import type { Request } from '../programs/ports.js';
import type { ActorAction, Step } from '../scenario/scenario.js';
import type { OperationDone, TraceEvent } from '../trace/event.js';
import { faultOf, type Move } from './move.js';
import { RepliesSeen } from './replies-seen.js';
import {
  type Acting,
  mayBeginElsewhere,
  nextDeed,
  type OwnState,
  positionsOf,
  readsChanges,
  type SharedState,
} from './run-state.js';
import type { Script, ScriptedStep } from './script.js';

/** Nobody can take this step yet: it refers to something that is not there. */
export class NotYet extends Error {
  override readonly name = 'NotYet';
}

/** What has come of a move. */
export interface Taken {
  readonly events: readonly TraceEvent[];
  /** Whether those that have found nothing to do look again. */
  readonly isNews: boolean;
}

export interface Standing {
  readonly unit: number;
  readonly request: Request | null;
  readonly next: Operation | null;
  readonly waits: boolean;
}

/** How one process goes on from one unit of work to the next. */
interface Course {
  readonly process: Process;
  /** What clients will still ask of it. */
  requests: readonly Request[];
  /** What has been asked of it for the unit of work at hand. */
  asked: Request | null;
  /** It has found nothing to do, and looks again when something has changed. */
  rests: boolean;
  /** It takes no more until a restart. */
  over: boolean;
  /** Whether a fault has hit its unit of work. */
  spoilt: boolean;
  /** What it remembered when its unit of work began, as a text. */
  memory: string;
  /** How often in a row the same record has ended unknown though all went well. */
  inVain: { readonly record: string; readonly times: number };
}

/** How a life begins. */
const fresh = { rests: false, over: false, spoilt: false, memory: '', inVain: { record: '', times: 0 } } as const;

/**
 * A world in which the author does not say which process or actor comes next. Every process is held before each operation,
 * every actor before each step of its script. `own` says what each of them would do next, and `take` lets one go on.
 */
export class FreeRun {
  readonly #acts: StepExecutor;
  readonly #courses = new Map<string, Course>();
  readonly #scripts = new Map<string, readonly ScriptedStep[]>();
  readonly #heard = new RepliesSeen();
  /** The latest unit of work in which each actor has found or written rows. */
  readonly #found = new Map<string, number>();

  constructor(
    readonly world: World,
    judge: Judge,
    { steps, requests }: Script,
  ) {
    this.#acts = new StepExecutor(world, judge);
    for (const [actor, script] of steps) this.#scripts.set(actor, script);
    for (const process of world.processes.values()) {
      this.#courses.set(process.name, {
        ...{ ...fresh, process, requests: requests.get(process.name) ?? [], asked: null },
      });
    }
  }

  /** Brings every process to its first operation. */
  async begin(): Promise<void> {
    for (const course of this.#courses.values()) await this.#hold(course);
  }

  /** The names of the actors with a script, then of the processes, in a fixed order. */
  get acting(): readonly Acting[] {
    return [...this.#scripts.keys(), ...this.#courses.keys()].map((name) => {
      const actor = this.world.actor(name);
      const sessions = actor instanceof Actor ? [...actor.databases.keys()] : [''];
      return { name, sessions: sessions.map((session) => sessionName(name, session)) };
    });
  }

  /** What everyone can meet besides PostgreSQL. */
  get shared(): SharedState {
    const { recorder, underWay, idsGiven, slots, processes } = this.world;
    const { world } = recorder.watch;
    const logs = [...world.partitions.values()].flat();
    const changes = [...processes.values()].filter(readsChanges).map(({ name }) => slots.leftFor(name));
    return {
      memory: [world.fingerprint(), idsGiven, changes],
      ends: Object.fromEntries(logs.map(({ topic, partition, end }) => [`${topic}-${partition}`, end])),
      senders: underWay.senders,
      isOwned: underWay.size > 0 || changes.some((left) => left !== null),
    };
  }

  /** What a process or an actor knows, and what it would do next. */
  own(name: string): OwnState {
    const { world: state } = this.world.recorder.watch;
    const course = this.#courses.get(name);
    const script = this.#scripts.get(name) ?? [];
    const known = course ? this.#memoryOf(course) : [script.length, this.#heard.of(name, 0)];
    const next = course ? nextDeed(course.process) : this.#canStep(name, script[0]) ? 'step' : null;
    const step = next === 'step' ? script[0]?.step : undefined;
    const isMember = state.processes.get(name)?.partitions === null;
    const actor = this.world.actor(name);
    return {
      memory: [known, state.memoryOf(name), !course && !this.#heard.hasPolled(name) && mayBeginElsewhere(state, name)],
      next,
      occurrence: course ? this.#heard.count(name, course.process.unit, next) + 1 : 1,
      reads: next === 'fetch' || step?.action === 'fetch' ? positionsOf(state, name) : null,
      readsAny: step?.action !== 'fetch' || step.partition === null,
      changedBy: isMember ? 'anything' : course?.rests ? 'news' : actor.waiting ? 'answers' : 'nothing',
    };
  }

  /**
   * Takes one of the moves, if need be with a fault. Returns what has happened.
   * @throws NotYet where a step refers to what is not there: it cannot be taken now, and this run leads nowhere.
   */
  async take({ actor, deed, fault, firstPartition }: Move): Promise<Taken> {
    const { world } = this;
    const from = world.recorder.events.length;
    if (deed === 'fetch') this.#acts.fetchFirst(actor, firstPartition ?? null);
    if (deed === 'step') await this.#step(actor, firstPartition ?? null);
    else if (deed === 'arrival') await world.underWay.arriveFrom(actor);
    else if (deed === 'restart') {
      const course = this.#course(actor);
      course.process.start();
      Object.assign(course, fresh);
    } else await this.#operate(this.#course(actor), fault);
    await world.releases.goOn();
    for (const event of world.recorder.events.slice(from)) {
      if (event.kind === 'operation' && hasFound(event)) this.#found.set(event.actor, event.unit);
    }
    const isNews = world.recorder.events.slice(from).some((event) => this.#isNews(event));
    for (const course of this.#courses.values()) {
      if (isNews && course.process.name !== actor) course.rests = false;
      await this.#hold(course);
    }
    const events = world.recorder.events.slice(from);
    for (const event of events) this.#heard.see(event);
    return { events, isNews };
  }

  /** Everything that is on its way arrives, everything restarts once, and works until nobody has anything left to do. */
  async drain(): Promise<void> {
    const { world } = this;
    await world.underWay.arriveAll();
    await world.releases.goOn();
    await this.#acts.drain();
    await world.releases.goOn();
    world.recorder.emit({ kind: 'run-ended', unfinished: world.unfinished(), blocked: world.blocked() });
  }

  get processes(): readonly string[] {
    return [...this.#courses.keys()];
  }

  /** Where a process stands: its unit of work, what a client asked of it for that, and the operation that it is held before. */
  standingOf(name: string): Standing {
    const { process, asked } = this.#course(name);
    return { unit: process.unit, request: asked, next: process.next?.name ?? null, waits: process.state === 'waiting' };
  }

  /** The place of the next step of an actor among those of the branch. */
  nextStep(actor: string): number | null {
    return this.#scripts.get(actor)?.[0]?.index ?? null;
  }

  #memoryOf(course: Course): unknown {
    const { process, requests, asked, rests, over, spoilt, memory, inVain } = course;
    const { name, unit, state, belongings } = course.process;
    const { connection, stream, request, ids } = belongings ?? {};
    const client = connection && [connection.lostInTransaction, connection.killed, connection.clientInTransaction];
    const standing = [state, requests, asked, rests, over, spoilt, inVain, request, ids];
    return [
      standing,
      memory,
      this.#heard.of(name, unit),
      client,
      readsChanges(process) && stream?.slot && stream.position,
    ];
  }

  #course(name: string): Course {
    return present(this.#courses.get(name), `process ${name}`);
  }

  /** Whether an actor can take the next step of its script; a fetch only where there is something to read, besides. */
  #canStep(name: string, next: ScriptedStep | undefined): boolean {
    const actor = this.world.actor(name);
    if (!next || !(actor instanceof Actor)) return false;
    const { step } = next;
    if (step.action === 'restart' || step.action === 'crash') return true;
    if (step.action === 'thaw') return actor.state === 'frozen';
    if (step.action === 'freeze' || step.action === 'kill-session') return actor.state !== 'dead';
    return isOfActor(step) && actor.stateFor(step) === 'ready';
  }

  async #step(actor: string, firstPartition: number | null): Promise<void> {
    const [next, ...rest] = this.#scripts.get(actor) ?? [];
    this.#scripts.set(actor, rest);
    try {
      await this.#acts.act({ ...present(next, `step of ${actor}`).step, firstPartition }, new FaultPlan([]));
    } catch (error) {
      if (error instanceof NoValue || error instanceof KafkaRefusal) throw new NotYet(error.message);
      throw error;
    }
  }

  async #operate(course: Course, kind: FaultKind | null): Promise<void> {
    const { name } = present(course.process.next, `operation of ${course.process.name}`);
    const faults = kind === null ? [] : [{ line: 0, operation: name, fault: faultOf(kind, name), occurrence: 1 }];
    course.spoilt ||= kind !== null;
    this.#ended(course, await course.process.runUnit(new FaultPlan(faults), 'next'));
  }

  /** A process that is free goes on to its next operation, if it has any. */
  async #hold(course: Course): Promise<void> {
    const { process } = course;
    while (process.state === 'ready' && !process.next && !course.rests && !course.over) {
      const [request = null, ...requests] = course.requests;
      process.ask(request);
      course.asked = request;
      course.requests = requests;
      course.memory = JSON.stringify(process.belongings?.memory);
      this.#ended(course, await process.runUnit(new FaultPlan([]), 'next'));
    }
  }

  /** Whether whoever has found nothing to do may find something now. */
  #isNews(event: TraceEvent): boolean {
    if (event.kind !== 'operation') {
      return event.kind === 'rows-committed' || event.kind === 'process' || event.kind === 'session-ended';
    }
    if (event.name !== 'rollback' && event.name !== 'commit') return false;
    // A transaction that has found nothing has held nothing either.
    return this.#found.get(event.actor) === event.unit;
  }

  /** The record that the latest unit of work of a process has ended unknown with; empty where it ended otherwise. */
  #unknownRecord({ name }: Process): string {
    const last = this.world.recorder.events.findLast((event) => event.kind === 'concluded' && event.process === name);
    return last?.kind === 'concluded' && last.outcome === 'unknown' ? recordName(last.record) : '';
  }

  #ended(course: Course, end: RunEnd): void {
    const { process, spoilt, inVain } = course;
    if (end === 'waiting') process.whenResumed(async (later) => this.#ended(course, later));
    if (end === 'paused' || end === 'waiting') return;
    course.spoilt = false;
    course.rests = end === 'idle' && !spoilt;
    course.over = end === 'stopped';
    const record = end === 'handled' && !spoilt ? this.#unknownRecord(process) : '';
    course.inVain = { record, times: record === '' ? 0 : record === inVain.record ? inVain.times + 1 : 1 };
    course.over ||= course.inVain.times >= limits.explore.attemptsInVain;
  }
}

/** Whether a statement has returned or touched rows. */
function hasFound({ name, result }: OperationDone): boolean {
  return name !== 'fetch' && result?.kind === 'sql' && (result.rows.length > 0 || (rowCountOf(result.tag) ?? 0) > 0);
}

function isOfActor(step: Step): step is Step & ActorAction {
  return ACTOR_STEPS.some((action) => action === step.action);
}
