import { inputKindKey, mayRepeat } from '../model/inputs.js';
import { faultedInput } from '../model/schedule.js';
import { Goal, type GoalResult, succeeded } from './goal.js';
import { continueAfterParking } from './parked-work.js';
import { buildFinding, isFinding, type UnconfirmedFinding } from './recovery.js';
import { FedTooEarly, ScheduleDriver } from './schedule-driver.js';

/** Sends one input at a time. The service must reach each baseline checkpoint. */
export class SerialDriver extends ScheduleDriver {
  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness } = this;
    const { baseline } = this.context;
    for (let index = 0; this.#canSend(index); index++) {
      let goal = new Goal(harness, baseline, index);
      const before = goal.before.state;
      const isVaried = this.#isFaulted(index) || this.#isRepeated(index);
      let goalResult = await this.#sendInput(goal);
      if (goalResult === 'stalled' && this.hasFired && this.#mayFeedAhead(goal)) {
        index++;
        goal = new Goal(harness, baseline, index);
        if (!succeeded(await harness.feed(index), goal)) throw new FedTooEarly();
        goalResult = await this.reach(goal);
      }
      const recover = (result: GoalResult) => {
        if (result === 'stalled') return this.attemptRecovery(goal, before, goal.mayBeUndone ? [index] : []);
        return result;
      };
      let inputResult = await recover(goalResult);
      if (isFinding(inputResult)) return this.#continueIfParked(inputResult);
      if (this.faults && !this.hasFired) break;
      // The later inputs may depend on a request that had no effect.
      const isLast = inputResult === 'undone' || !this.#canSend(index + 1);
      if (isLast) inputResult = await recover((await this.watchForLateWork(goal)) ?? inputResult);
      if (isFinding(inputResult)) return inputResult;
      if (this.hasFired && (isVaried || isLast))
        await this.checkQuestionsAndOrder(goal, (inputResult === 'handled' ? goal.after : goal.before).state);
      if (isLast) break;
    }
    return this.reorderingFinding ?? 'same';
  }

  async #continueIfParked(result: UnconfirmedFinding): Promise<UnconfirmedFinding> {
    const { faults } = this.schedule;
    const [fault] = faults;
    // A fault that is still armed would hit one of the remaining inputs.
    if (!fault || this.faults?.firedCount !== faults.length || result.finding.input !== faultedInput(fault))
      return result;
    return continueAfterParking(this.harness, this.context, result);
  }

  /** False after the last input, and for an input that needs a value from a lost reply. */
  #canSend(index: number): boolean {
    const input = this.harness.service.input[index];
    return input !== undefined && this.harness.client.canSend(input);
  }

  #isFaulted(index: number): boolean {
    const [fault] = this.schedule.faults;
    return fault !== undefined && faultedInput(fault) === index;
  }

  #isRepeated(index: number): boolean {
    const input = this.harness.service.input[index];
    return this.schedule.feed.way === 'twice' && input !== undefined && mayRepeat(input);
  }

  /** Sends the goal's input, with its fault or its duplicate, and waits for the goal. */
  async #sendInput(goal: Goal): Promise<GoalResult> {
    const { harness } = this;
    const { dropsConnections = false, retriesFailedRequest } = this.context.definition;
    const index = goal.input;
    const isFaulted = this.#isFaulted(index);
    if (isFaulted) await this.arm(goal);
    if (this.hasFired && dropsConnections) await this.#awaitListener();
    this.isFeeding = true;
    goal.mayBeUndone = !succeeded(await harness.feed(index), goal) && !(await this.retryIfIdempotent(goal));
    this.isFeeding = false;
    // If the restart cuts off the reply to the last COMMIT, it triggers a retry, which may hide a dead connection.
    const mustBecomeIdle = dropsConnections && this.#isFaulted(index + 1);
    const waitsForQuiet = isFaulted || mustBecomeIdle || !this.#canSend(index + 1);
    let result = await this.reach(goal, { waitsForQuiet });
    if (isFaulted && !this.hasFired && result !== 'stalled') result = (await this.watchForLateWork(goal)) ?? result;
    if (this.#isRepeated(index) && result === 'handled') {
      this.hasVariedInput = true;
      harness.journal.faultLog.begin(harness.first.instance);
      await harness.feed(index, { isRepeat: true });
      result = await this.reach(goal);
    }
    if (result !== 'undone' || !retriesFailedRequest) return result;
    // The service may still retry the request by itself, and our retry would then duplicate it.
    return (await this.watchForLateWork(goal)) ?? this.#repeatUntilHandled(goal);
  }

  /** Waits until the service listens again, because a process may exit when it loses its connections. */
  async #awaitListener(): Promise<void> {
    const { harness } = this;
    await harness.waitWhile(
      async () => !this.faults?.isBusy && (await harness.readinessProblem()) !== null,
      harness.service.startTimeout,
    );
  }

  /**
   * Retries a request that had no effect, to check whether the service recovered from the fault. If it recovers only
   * after we restart it, sets `fixedByRestart`.
   */
  async #repeatUntilHandled(goal: Goal): Promise<GoalResult> {
    const { harness } = this;
    const deadline = harness.now + (this.waitsBeforeRestart ? harness.service.recoveryTimeout : goal.stallTimeout);
    let sentAt = harness.now;
    const wasHitAgain = () => (this.faults?.lastHitAt ?? 0) > sentAt;
    const retry = async () => {
      await this.awaitService();
      sentAt = harness.now;
      goal.mayBeUndone = !succeeded(await harness.feed(goal.input, { isRepeat: true }), goal);
      const result = await this.reach(goal);
      return result === 'undone' ? ((await this.watchForLateWork(goal)) ?? result) : result;
    };
    let goalResult = await retry();
    while (goalResult === 'undone' && (sentAt < deadline || wasHitAgain())) goalResult = await retry();
    if (goalResult !== 'undone') return goalResult;
    const finding = buildFinding(goal, goal.before.state, await harness.state());
    await harness.instances.restart('stopped');
    goalResult = await retry();
    if (goalResult === 'handled') this.fixedByRestart ??= finding;
    return goalResult;
  }

  /**
   * Whether to send the next input early, which is allowed only if Kafka keeps the two in order. A skipped record is
   * lost only when the consumer commits a later offset, so the next record must arrive before a restart causes
   * redelivery.
   */
  #mayFeedAhead(goal: Goal): boolean {
    const { harness } = this;
    const [input, nextInput] = harness.service.input.slice(goal.input);
    const lags = goal.lags();
    if (!this.context.mayFeedAhead || goal.mayBeUndone || lags.length === 0) return false;
    if (!input || !nextInput || inputKindKey(input) !== inputKindKey(nextInput)) return false;
    const areRecords = input.kind === 'send' && nextInput.kind === 'send';
    if (areRecords && harness.client.partitionOf(input) !== harness.client.partitionOf(nextInput)) return false;
    const isInputTopic = (topic: string) => input.kind === 'send' && input.topic === topic;
    return lags.every(
      ({ topic, isSlot }) => isSlot || isInputTopic(topic) || harness.journal.kafka.partitionCount(topic) === 1,
    );
  }
}
