import { batchingQuestions } from '../compare/batching.ts';
import type { Question } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import { extractCommits } from '../model/checkpoint.ts';
import { firstInputs, inputValues, isRequest, sharePartition, validOrders } from '../model/inputs.ts';
import { isDelay, type OverlapWorkload, type Schedule } from '../model/schedule.ts';
import type { State } from '../model/state.ts';
import { Backlog } from './backlog.ts';
import type { InputOrder } from './control-run.ts';
import { ExpectedState, type StateMatch, succeeded } from './expected-state.ts';
import { diagnoseInterleaving, hasEventStages } from './interleaving.ts';
import { buildFinding, isFinding, type UnconfirmedFinding } from './recovery.ts';
import { type DriverContext, ScheduleDriver } from './schedule-driver.ts';
import { addSecondInstance } from './second-instance.ts';
import { recoverAfterRepeat, sendSpaced } from './spaced-workload.ts';
import { sendInOrder } from './without-fault.ts';

const maxOrders = 48;

/** Returns the inputs that are sent one at a time before the overlapping ones. */
function precedingInputs({ inputs }: OverlapWorkload): number[] {
  return firstInputs(Math.max(...inputs)).filter((input) => !inputs.includes(input));
}

/** Returns the control run's input order: the same inputs, without the rejected record. */
export function orderWithout(workload: OverlapWorkload, rejectedInput: number): InputOrder {
  return { inputs: [...precedingInputs(workload), ...workload.inputs.filter((input) => input !== rejectedInput)] };
}

/**
 * Sends inputs so that they overlap. The final state must match a fault-free run of the same inputs in some order.
 */
export class OverlapDriver extends ScheduleDriver {
  readonly workload: OverlapWorkload;
  protected readonly expectedState: ExpectedState;
  protected readonly before: State;
  /** The indexes of the requests that failed. */
  readonly #failedInputs = new Set<number>();

  constructor(harness: Harness, schedule: Schedule, context: DriverContext, workload: OverlapWorkload) {
    super(harness, schedule, context);
    this.workload = workload;
    this.expectedState = this.#expectedStateAfter(Math.max(...workload.inputs));
    this.before = this.#expectedStateAfter(Math.min(...workload.inputs)).before.state;
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, workload, context } = this;
    const { baseline } = context;
    if (!(await sendInOrder(harness, baseline, precedingInputs(workload)))) return this.abandon();
    if (workload.copies === 2) await addSecondInstance({ harness, baseline, limits: this.limits }, 'ready');
    harness.journal.faultLog.begin(harness.first.instance);
    if (workload.way === 'backlog') await this.#sendBacklog();
    else {
      const wasHeld = workload.way === 'race' ? await this.#sendRace() : await this.#sendSpaced();
      if (!wasHeld) return 'same';
    }
    this.hasVariedInput = true;
    return this.judge();
  }

  /** Checks the state once all inputs are sent. */
  protected async judge(): Promise<'same' | UnconfirmedFinding> {
    for (const input of this.#failedInputs)
      if (await this.retryIfIdempotent(this.#expectedStateAfter(input))) this.#failedInputs.delete(input);
    return this.#checkFinalState();
  }

  /** Ends a run in which an input remains unhandled. Failed attempts show that it depends on an input not yet sent. */
  protected abandon(): 'same' {
    const { journal } = this.harness;
    const isRetrying = journal.sqlErrors > 0 || journal.exits.length > 0 || this.#hasRepeatedQuery();
    const isFetched =
      journal.timeline.findLast(({ kind }) => kind === 'input' || kind === 'fetched')?.kind === 'fetched';
    journal.observations.abandoned = this.workload.way === 'race' && isFetched && isRetrying ? 'dependent' : 'timeout';
    return 'same';
  }

  /** Whether the stalled service still queries a table that it does not poll when idle. */
  #hasRepeatedQuery(): boolean {
    const { journal } = this.harness;
    const { end: finalState, polled } = this.context.baseline.runs[0];
    const times = journal.statementTimesFor(finalState.tables.filter(({ name }) => !polled.includes(name)));
    return times.some(({ lastRunAt }) => lastRunAt > journal.activeAt + this.limits.processingTime);
  }

  async #checkFinalState(): Promise<'same' | UnconfirmedFinding> {
    const { harness, workload, context } = this;
    const expectedState = this.expectedState;
    const before = this.before;
    const orders = this.#otherOrders();
    expectedState.alternativeStates = orders.flatMap((order) => context.finalStateFor(order) ?? []);
    let stateMatch = await this.reach(expectedState);
    // Unfinished work may look like a batch, so accept batching only after the service has become idle.
    expectedState.alsoAccept((state) => this.#batchingQuestions(state) !== null);
    if (stateMatch === 'stalled' && (await expectedState.match()) === 'handled')
      stateMatch = await this.reach(expectedState);
    stateMatch = (await this.watchForLateWork(expectedState)) ?? stateMatch;
    if (stateMatch === 'stalled' && expectedState.alternativeStates.length < orders.length) {
      const state = await harness.state();
      const finding = buildFinding(expectedState, before, state, {
        isDown: (await harness.readinessProblem()) !== null,
      });
      return { finding, state, hasWaited: false, mayBeUndone: false, neededControlRuns: orders };
    }
    const recover = (result: StateMatch) =>
      result === 'stalled' ? this.attemptRecovery(expectedState, before, [...this.#failedInputs]) : result;
    const mayHaveDropped = stateMatch === 'stalled' && context.definition.mayDropRecords && context.maySendAhead;
    let recoveryResult = await (mayHaveDropped
      ? recoverAfterRepeat(expectedState, workload.inputs, async () => recover('stalled'))
      : recover(stateMatch));
    if (stateMatch === 'stalled' && !isFinding(recoveryResult))
      recoveryResult = await recover((await this.watchForLateWork(expectedState)) ?? recoveryResult);
    if (isFinding(recoveryResult)) return recoveryResult;
    await this.checkQuestionsAndOrder(expectedState, expectedState.after.state, {
      checksOrder: workload.way !== 'race' && this.#keepsOrder(),
    });
    const state = await harness.state();
    this.addQuestions(this.#batchingQuestions(state) ?? []);
    return this.reorderingFinding ?? this.#findReorderedInputs(state) ?? 'same';
  }

  /** Returns a warning if the state matches only another order, although each input was acknowledged in turn. */
  #findReorderedInputs(state: State): UnconfirmedFinding | null {
    const { checker } = this.context.baseline;
    const expectedState = this.expectedState;
    if (!this.workload.expectsOrder || this.#failedInputs.size > 0) return null;
    const differences = checker.compare(expectedState.after.state, state);
    const matchesOther = expectedState.alternativeStates.some((other) => checker.compare(other, state).length === 0);
    if (differences.length === 0 || !matchesOther) return null;
    const diagnosis = { name: 'reordered', isForbidden: false, isInputOrder: true } as const;
    const finding = { ...buildFinding(expectedState, this.before, state), diagnosis, differences };
    return { finding, state, hasWaited: false, mayBeUndone: false };
  }

  async #sendBacklog(): Promise<void> {
    const { harness, workload } = this;
    const [fault] = this.schedule.faults;
    const backlog = new Backlog(harness, this.context.baseline, this.limits);
    const armingInput = fault?.kind === 'garbage' ? fault.input : workload.inputs[0];
    const staysUp = fault?.kind === 'garbage' || fault?.kind === 'error' || fault?.kind === 'refusal';
    await backlog.build(workload.inputs, async (input) => {
      if (input === armingInput)
        await this.arm(this.expectedState, () => {
          if (!staysUp) backlog.release();
        });
      if (this.faults?.isBusy) await this.awaitService();
      await this.#sendInput(input);
    });
  }

  async #sendSpaced(): Promise<boolean> {
    await this.arm(this.expectedState);
    this.isSending = true;
    const endSending = () => (this.isSending = false);
    return sendSpaced(this.workload.inputs, {
      harness: this.harness,
      baseline: this.context.baseline,
      limits: this.limits,
      send: (input) => this.#sendInput(input),
      hasFired: () => this.hasFired,
      onBlocked: endSending,
    }).finally(endSending);
  }

  /** Returns false if the first input never reached the side effect to hold. */
  async #sendRace(): Promise<boolean> {
    const { harness } = this;
    const [first = 0, second = 0] = this.workload.inputs;
    await this.arm(this.expectedState);
    this.isSending = true;
    let isFirstPending = true;
    const firstResult = this.#sendInput(first).finally(() => (isFirstPending = false));
    // The rejection can be ignored here, because a failed run also interrupts the waits below.
    firstResult.catch(() => {});
    const { limits } = this;
    const isPending = () => isFirstPending || this.expectedState.lags().length > 0;
    const mayStillFire = async () => {
      // Reading the state records any change as activity.
      await harness.state();
      return isPending() || harness.journal.idleFor < limits.stallTimeout;
    };
    await harness.waitWhile(async () => !this.faults?.firedCount && (await mayStillFire()), limits.evidenceTimeout);
    const isHeld = Boolean(this.faults?.firedCount);
    const hasSucceeded = isHeld && (await this.#sendInput(second, { isRepeat: first === second, to: harness.second }));
    this.isSending = false;
    if (!isHeld && isPending()) this.abandon();
    if (!isHeld) return false;
    const hasFirstSucceeded = await firstResult;
    // If the same request was sent twice, one success is enough.
    if (first === second && (hasFirstSucceeded || hasSucceeded)) this.#failedInputs.clear();
    return true;
  }

  async #sendInput(
    input: number,
    { isRepeat = false, to = this.harness.first }: { isRepeat?: boolean; to?: Harness['second'] } = {},
  ): Promise<boolean> {
    const hasSucceeded = succeeded(
      await this.harness.sendInput(input, { isRepeat, to }),
      this.#expectedStateAfter(input),
    );
    if (!hasSucceeded) this.#failedInputs.add(input);
    return hasSucceeded;
  }

  #expectedStateAfter(input: number): ExpectedState {
    return new ExpectedState(this.harness, this.context.baseline, input);
  }

  /**
   * Returns the input orders other than the baseline's. A failed request may or may not have taken effect, so both
   * cases are included.
   */
  #otherOrders(): InputOrder[] {
    const { workload, harness } = this;
    const earlierInputs = precedingInputs(workload);
    const inputs = [...new Set(workload.inputs)].sort((one, other) => one - other);
    let subsets = [inputs];
    for (const failedInput of this.#failedInputs)
      subsets = subsets.flatMap((subset) => [subset, subset.filter((input) => input !== failedInput)]);
    const baselineOrder = firstInputs(this.expectedState.input + 1).join();
    // Take the first order of every subset before the second of any, so that the limit cuts them evenly.
    const orders: InputOrder[] = subsets
      .flatMap((subset) => validOrders(harness.service, subset).map((order, rank) => ({ order, rank })))
      .sort((one, other) => one.rank - other.rank)
      .map(({ order }) => ({ inputs: [...earlierInputs, ...order] }))
      .filter((order) => order.inputs.join() !== baselineOrder);
    // Also accept the result of the same backlog without faults. A separate schedule reports any problem with that.
    const faultFreeBacklog =
      workload.interleaves && !this.#hasOnlyDelays ? [{ inputs: earlierInputs, backlog: workload.inputs }] : [];
    return [...faultFreeBacklog, ...orders].slice(0, maxOrders);
  }

  /** Whether the schedule only makes inputs overlap, without injecting any failure. */
  get #hasOnlyDelays(): boolean {
    return this.schedule.faults.every(isDelay);
  }

  protected override refineDiagnosis(candidate: UnconfirmedFinding): UnconfirmedFinding {
    const isTolerated = this.workload.interleaves && this.#hasOnlyDelays;
    return isTolerated ? diagnoseInterleaving(this.context.baseline, candidate) : candidate;
  }

  /**
   * Whether the event order must be preserved. It need not be if the inputs are unordered, or if one of their events
   * triggers another.
   */
  #keepsOrder(): boolean {
    const { harness, workload } = this;
    const [first = 0] = workload.inputs;
    const areInputsOrdered =
      isRequest(harness.service.input[first]) ||
      workload.inputs.every((input) => sharePartition(harness.service, first, input));
    return areInputsOrdered && !hasEventStages(this.context.baseline, workload.inputs);
  }

  /**
   * Returns the questions for a state whose differences from the baseline could all result from batching. Otherwise
   * returns null.
   */
  #batchingQuestions(state: State): Question[] | null {
    const { harness, workload } = this;
    const { checker, runs } = this.context.baseline;
    const differences = workload.way !== 'race' ? checker.compare(this.expectedState.after.state, state) : [];
    if (differences.length === 0) return null;
    const baselineCommits = extractCommits(
      runs[0].checkpoints.slice(1, this.expectedState.input + 2).flatMap(({ sideEffects }) => sideEffects),
    );
    const actualCommits = harness.journal.timeline.flatMap((event) => (event.kind === 'commit' ? [event.rows] : []));
    const countIn = (commits: typeof baselineCommits, table: string) =>
      commits.filter((rows) => rows.some((row) => row.table === table)).length;
    const tables = differences.map(({ sink }) => sink.name);
    const questions = batchingQuestions(differences, {
      values: workload.inputs.flatMap((input) => inputValues(harness.service.input[input])),
      inputs: workload.inputs.length,
      rarelyWritten: new Set(tables.filter((table) => countIn(actualCommits, table) < countIn(baselineCommits, table))),
    });
    const isAnsweredByUser = questions?.some(({ entry }) => harness.service.compare.includes(entry));
    return isAnsweredByUser ? null : questions;
  }
}
