import type { Harness } from '../harness/harness.js';
import { mayRepeat } from '../inputs.js';
import type { Question } from '../judge/difference.js';
import type { Reference } from '../reference.js';
import { CannotVerify, type Fate, type Finding } from '../result.js';
import type { Schedule } from '../schedule.js';
import type { State } from '../state.js';
import { outageAttempts, timing } from '../timing.js';
import type { Order } from './control-run.js';
import { Faults } from './faults/faults.js';
import { type Arrival, type Goal, succeeded } from './goal.js';
import { halfWayQuestions } from './half-way.js';
import { doubledWork, findingOf, lastChance, outwait, type UnconfirmedFinding, type Waiting } from './last-chance.js';
import { reachPatiently } from './without-fault.js';

export interface PlayContext {
  readonly reference: Reference;
  /** Whether to also wait for the recovery timeout before restarting a service that missed its goal. */
  readonly restartsLate: boolean;
  /** Returns the recovery wait hooks for the input whose goal the service missed. */
  waitingAt(input: number): Waiting;
  /** Returns the final state of the control run with this order, or undefined if it has not run yet. */
  endOf(order: Order): State | undefined;
}

type End = Exclude<Arrival, 'stalled'> | UnconfirmedFinding;

/** The base class for drivers, which send a schedule's inputs, arm its faults and check the resulting state. */
export abstract class Player {
  revived: Finding | null = null;
  fate: Fate | null = null;
  readonly questions = new Map<string, Question>();
  faults: Faults | null = null;
  onUnconfirmed: (candidate: UnconfirmedFinding) => void = () => {};
  protected reordered: UnconfirmedFinding | null = null;
  /** Set once the input has been sent differently than in the baseline. */
  protected hasFedOtherwise = false;
  protected isFeeding = false;

  constructor(
    readonly harness: Harness,
    readonly schedule: Schedule,
    readonly context: PlayContext,
  ) {}

  abstract play(): Promise<'same' | UnconfirmedFinding>;

  get hasFired(): boolean {
    return this.hasFedOtherwise || (this.faults?.fired ?? 0) > 0;
  }

  protected arm({ harness, reference, stall }: Goal, onFired = () => {}): Promise<void> {
    this.faults = new Faults(this.schedule.faults, {
      harness,
      reference,
      stall,
      onFired,
      isFeeding: () => this.isFeeding,
    });
    return this.faults.arm();
  }

  protected reach(goal: Goal, isCareful: boolean): Promise<Arrival> {
    const reach = () => goal.reach(isCareful ? goal.reference.quietTime : 0, () => this.faults?.isBusy ?? false);
    return reachPatiently(goal, reach, () => this.hasFired);
  }

  /**
   * After a server restart, a client reconnects with its own backoff, so the service gets the recovery timeout before
   * we restart it.
   */
  protected get restartsLate(): boolean {
    return this.context.restartsLate || this.schedule.kind === 'restart' || this.schedule.kind === 'process';
  }

  /**
   * Gives a stalled service a last chance to recover. `failed` lists the failed inputs. If a partially completed
   * command among them explains the difference, the result is `undone`.
   */
  protected async lastChance(goal: Goal, before: State, failed: readonly number[]): Promise<End> {
    const questionsOn = ({ finding }: UnconfirmedFinding) =>
      this.hasFired ? halfWayQuestions(this.harness, goal.reference, failed, finding) : null;
    const end = await this.#restartAndWait(goal, before, (each) => questionsOn(each) !== null);
    const questions = typeof end === 'object' ? questionsOn(end) : null;
    this.ask(questions ?? []);
    return questions ? 'undone' : end;
  }

  async #restartAndWait(goal: Goal, before: State, isExcused: (each: UnconfirmedFinding) => boolean): Promise<End> {
    const { harness, context } = this;
    const waiting = context.waitingAt(goal.input);
    const doubled = this.hasFired ? await doubledWork(goal, before) : null;
    if (doubled) return this.named(doubled);
    const alone = this.restartsLate ? await outwait(goal, waiting) : 'stalled';
    if (alone !== 'stalled') return alone;
    const differs = this.hasFired && (await goal.match()) === 'stalled';
    const finding = differs ? findingOf(goal, before, await harness.state(), false) : null;
    const end = await lastChance(
      goal,
      before,
      waiting,
      (each) => this.hasFired && !isExcused(each) && this.onUnconfirmed(this.named(each)),
    );
    if (typeof end !== 'object') this.revived ??= finding;
    else if (end.finding.diagnosis.name === 'stuck' && (await harness.notReady()) && (await harness.hasShownTriggers()))
      throw new CannotVerify({ kind: 'sees-triggers' });
    return typeof end === 'object' ? this.named(end) : end;
  }

  /** A hook that lets a subclass provide a more specific diagnosis. */
  protected named(candidate: UnconfirmedFinding): UnconfirmedFinding {
    return candidate;
  }

  /** Checks an otherwise correct state for questions and reordered events. */
  protected async lookCloser(goal: Goal, expected: State, mindsOrder = true): Promise<void> {
    const { harness } = this;
    const { judge } = goal.reference;
    const state = await harness.state();
    if (judge.compare(expected, state).length > 0) return;
    this.ask(judge.questions(expected, state));
    const differences = this.reordered || !mindsOrder ? [] : judge.reorderings(expected, state);
    if (differences.length === 0) return;
    const diagnosis = {
      name: 'reordered',
      isForbidden: differences.some(({ place }) => harness.service.ordered.includes(place.name)),
    } as const;
    const finding = { ...findingOf(goal, goal.before.state, state, false), diagnosis, differences };
    this.reordered = { finding, state, hasWaited: false, mayBeUndone: false };
  }

  protected ask(questions: readonly Question[]): void {
    for (const question of questions)
      if (!this.questions.has(question.entry)) this.questions.set(question.entry, question);
  }

  /**
   * Retries an idempotent request as a client would, and returns whether it succeeded. Other requests are not retried.
   */
  protected async repeatIfMay(goal: Goal): Promise<boolean> {
    const input = this.harness.service.input[goal.input];
    for (
      let left = outageAttempts;
      left > 0 && input && mayRepeat(input) && this.harness.client.canSend(input);
      left--
    ) {
      await this.awaitService();
      if (succeeded(await this.harness.feed(goal.input, true), goal)) return true;
    }
    return false;
  }

  /** Waits until the service is ready. It does not wait for an outage to end, because that takes further attempts. */
  protected async awaitService(): Promise<void> {
    const { harness } = this;
    const isOutage = this.schedule.faults[0]?.kind === 'outage';
    const isRestarting = async () => (!isOutage && this.faults?.isBusy) || (await harness.notReady()) !== null;
    await harness.pause(100);
    await harness.waitWhile(
      async () => (await isRestarting()) && !harness.crashLoop(),
      timing.hold + harness.service.startTimeout,
    );
  }
}
