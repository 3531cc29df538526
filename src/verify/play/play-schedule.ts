import type { HttpResponse } from '../bed/http-input.js';
import type { Ground } from '../bed/servers.js';
import { startService } from '../bed/start-service.js';
import { TestBed } from '../bed/test-bed.js';
import { disagreement } from '../clean-verdict.js';
import type { Question } from '../judge/difference.js';
import { kindOf, mayRepeat } from '../plan.js';
import type { Reference } from '../reference.js';
import { CannotVerify, type Finding, type Happening, type Schedule } from '../result.js';
import type { State } from '../state.js';
import { outageAttempts, timing } from '../timing.js';
import type { Turn } from '../turns.js';
import { type Arrival, Goal } from './goal.js';
import { Injection } from './inject.js';
import { findingOf, lastChance, outwait, type Suspicion, type Waiting } from './last-chance.js';

export interface Play {
  readonly end: 'same' | Suspicion;
  /** False if the play has ended before its fault. */
  readonly hasFired: boolean;
  /** A difference that has gone after we restarted the service. */
  readonly revived: Finding | null;
  readonly questions: readonly Question[];
  readonly start: State;
  readonly happenings: readonly Happening[];
}

export interface PlayContext {
  readonly ground: Ground;
  readonly reference: Reference;
  readonly turn: Turn;
  /** Whether a service that differs gets the patience before its restart too. */
  readonly restartsLate: boolean;
  /** Gets the index of the input whose goal the service has missed. */
  waitingAt(input: number): Waiting;
}

/** An input that came early has got another answer, so the order of the inputs matters to this service. */
class FedTooEarly extends Error {}

/** Starts the service, and waits until it is where the clean run began. */
export async function startLikeCleanRun(bed: TestBed, reference: Reference, turn: Turn): Promise<State> {
  await turn.starting(() => startService(bed));
  await reachWithoutFault(new Goal(bed, reference, -1));
  await bed.watchTables();
  return bed.state();
}

/** @throws CannotVerify if the service, without any fault so far, does not do what it did in the clean run. */
export async function reachWithoutFault(goal: Goal): Promise<void> {
  const { bed, reference, after } = goal;
  // A second group on a topic may get its position a moment after the first.
  const topics = reference.habits.readers.map(({ topic }) => topic);
  const quiet = goal.input < 0 && new Set(topics).size < topics.length ? reference.pace : 0;
  if ((await reachPatiently(goal, () => goal.reach(quiet))) !== 'stalled') return;
  const before = goal.input < 0 ? undefined : goal.before.state;
  throw disagreement(reference.judge, { before, expected: after.state, found: await bed.state() });
}

/** Until a fault has fired, a service that stalls is only slow, as on a busy machine. So it gets the patience at once. */
async function reachPatiently(goal: Goal, reach: () => Promise<Arrival>, hasFired = () => false): Promise<Arrival> {
  const { bed } = goal;
  const mayIdle = bed.service.patience + goal.stall;
  const end = performance.now() + bed.service.startTimeout + 2 * mayIdle;
  for (; ; await bed.pause()) {
    const arrival = await reach();
    if (arrival !== 'stalled' || hasFired()) return arrival;
    if (bed.journal.idleFor >= mayIdle || performance.now() >= end || bed.crashLoop()) return goal.match();
  }
}

/** Plays the whole input with the schedule's fault. The service must reach each checkpoint of the clean run. */
export async function playSchedule(schedule: Schedule, context: PlayContext, feedsAhead = true): Promise<Play> {
  const { ground, reference, turn } = context;
  try {
    return await TestBed.with(ground, reference.judge, reference.habits, async (bed) => {
      const start = await startLikeCleanRun(bed, reference, turn);
      const player = new SchedulePlayer(bed, schedule, context, feedsAhead);
      const end = await player.play();
      // What differs before the first input differs without any fault.
      const early = reference.judge
        .questions(new Goal(bed, reference, -1).after.state, start)
        .map(({ entry }) => entry);
      const questions = [...player.questions.values()].filter(
        ({ entry }) => ![...early, ...reference.unsteady].includes(entry),
      );
      const { hasFired, revived } = player;
      return { end, hasFired, revived, questions, start, happenings: [...bed.journal.happenings] };
    });
  } catch (error) {
    if (error instanceof FedTooEarly) return playSchedule(schedule, context, false);
    throw error;
  }
}

class SchedulePlayer {
  revived: Finding | null = null;
  readonly questions = new Map<string, Question>();
  #reordered: Suspicion | null = null;
  #injection: Injection | null = null;
  #hasRepeated = false;

  constructor(
    readonly bed: TestBed,
    readonly schedule: Schedule,
    readonly context: PlayContext,
    readonly feedsAhead: boolean,
  ) {}

  get hasFired(): boolean {
    return this.#injection?.hasFired ?? this.#hasRepeated;
  }

  async play(): Promise<Play['end']> {
    const { bed, schedule } = this;
    const { reference } = this.context;
    for (let index = 0; index < bed.service.input.length; index++) {
      let goal = new Goal(bed, reference, index);
      const input = bed.service.input[index];
      const isFaulted =
        schedule.kind === 'twice' ? input !== undefined && mayRepeat(input) : schedule.site.input === index;
      if (isFaulted && schedule.kind !== 'twice') this.#injection = new Injection(bed, schedule, reference, goal.stall);
      await this.#feed(goal);
      const isLast = index === bed.service.input.length - 1;
      let arrival = await this.#reach(goal, (isFaulted && schedule.kind !== 'twice') || isLast);
      if (isFaulted && schedule.kind === 'twice' && arrival === 'handled') {
        this.#hasRepeated = true;
        await bed.feed(index, true);
        arrival = await this.#reach(goal, true);
      }
      const { before } = goal;
      if (arrival === 'stalled' && this.hasFired && this.#mayFeedAhead(goal)) {
        goal = new Goal(bed, reference, ++index);
        if (!succeeded(await bed.feed(index), goal)) throw new FedTooEarly();
        arrival = await this.#reach(goal, true);
      }
      const end = arrival === 'stalled' ? await this.#lastChance(goal, before.state) : arrival;
      if (typeof end === 'object') return end;
      if (this.hasFired && (isFaulted || index === bed.service.input.length - 1)) await this.#lookCloser(goal, end);
      if (this.#injection && !this.hasFired) break;
      // The later inputs may build on a request that has not happened.
      if (end === 'undone') break;
    }
    return this.#reordered ?? 'same';
  }

  async #lastChance(goal: Goal, before: State): Promise<Exclude<Arrival, 'stalled'> | Suspicion> {
    const { bed, context } = this;
    const waiting = context.waitingAt(goal.input);
    const alone = context.restartsLate ? await outwait(goal, waiting) : 'stalled';
    if (alone !== 'stalled') return alone;
    const differs = this.hasFired && (await goal.match()) === 'stalled';
    const finding = differs ? findingOf(goal, before, await bed.state(), false) : null;
    const end = await lastChance(goal, before, waiting);
    if (typeof end !== 'object') this.revived ??= finding;
    else if (end.finding.diagnosis.name === 'stuck' && (await bed.lack()) && (await bed.hasShownTriggers()))
      throw new CannotVerify({ kind: 'sees-triggers' });
    return end;
  }

  /** A state that is right may still raise a question, or have its events in another order. */
  async #lookCloser(goal: Goal, arrival: Exclude<Arrival, 'stalled'>): Promise<void> {
    const { bed } = this;
    const { judge } = goal.reference;
    const [expected, state] = [(arrival === 'handled' ? goal.after : goal.before).state, await bed.state()];
    if (judge.compare(expected, state).length > 0) return;
    for (const question of judge.questions(expected, state))
      if (!this.questions.has(question.entry)) this.questions.set(question.entry, question);
    const differences = this.#reordered ? [] : judge.reorderings(expected, state);
    if (differences.length === 0) return;
    const diagnosis = {
      name: 'reordered',
      isForbidden: differences.some(({ place }) => bed.service.ordered.includes(place.name)),
    } as const;
    const finding = { ...findingOf(goal, goal.before.state, state, false), diagnosis, differences };
    this.#reordered = { finding, state, hasWaited: false, mayBeUndone: false };
  }

  #reach(goal: Goal, isCareful: boolean): Promise<Arrival> {
    const reach = () => goal.reach(isCareful ? goal.reference.pace : 0, () => this.#injection?.isBusy ?? false);
    return reachPatiently(goal, reach, () => this.hasFired);
  }

  /** A client sends an idempotent request until it succeeds, and any other only once. */
  async #feed(goal: Goal): Promise<void> {
    const { bed } = this;
    const input = bed.service.input[goal.input];
    goal.mayBeUndone = !succeeded(await bed.feed(goal.input), goal);
    for (let left = outageAttempts; left > 0 && goal.mayBeUndone && input && mayRepeat(input); left--) {
      const isRestarting = async () =>
        (this.schedule.kind !== 'outage' && this.#injection?.isBusy) || (await bed.lack()) !== null;
      await bed.pause(100);
      await bed.waitWhile(
        async () => (await isRestarting()) && !bed.crashLoop(),
        timing.hold + bed.service.startTimeout,
      );
      goal.mayBeUndone = !succeeded(await bed.feed(goal.input, true), goal);
    }
  }

  /**
   * A consumer that has skipped a record loses it only when it commits the next one, so that one must come before a
   * restart brings the first again. It may come early only where Kafka keeps the two in order.
   */
  #mayFeedAhead(goal: Goal): boolean {
    const { bed } = this;
    const [input, next] = bed.service.input.slice(goal.input);
    const lags = goal.lags();
    if (!this.feedsAhead || goal.mayBeUndone || lags.length === 0 || !input || !next || kindOf(input) !== kindOf(next))
      return false;
    if (input.kind === 'send' && next.kind === 'send' && bed.partitionOf(input) !== bed.partitionOf(next)) return false;
    const isInputTopic = (topic: string) => input.kind === 'send' && input.topic === topic;
    return lags.every(({ topic }) => isInputTopic(topic) || bed.journal.kafka.partitionsOf(topic) === 1);
  }
}

/** Any 2xx is as good as another: a repeated request often gets 200 in place of 201. */
function succeeded(response: HttpResponse | null, { after }: Goal): boolean {
  const classOf = (status: number | null) => (status !== null && status >= 200 && status < 300 ? 200 : status);
  return response === null || classOf(response.status) === classOf(after.status);
}
