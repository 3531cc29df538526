import type { Harness } from '../harness/harness.js';
import { inputKindKey, mayRepeat } from '../model/inputs.js';
import { faultedInput, type Schedule } from '../model/schedule.js';
import { Goal, type GoalResult, succeeded } from './goal.js';
import { buildFinding, type UnconfirmedFinding } from './recovery.js';
import { type DriverContext, ScheduleDriver } from './schedule-driver.js';

/**
 * Thrown when an input that was sent early gets a different response, which means that input order matters to this
 * service.
 */
export class FedTooEarly extends Error {}

/** Sends one input at a time. The service must reach each baseline checkpoint. */
export class SerialDriver extends ScheduleDriver {
  constructor(
    harness: Harness,
    schedule: Schedule,
    context: DriverContext,
    readonly feedsAhead: boolean,
  ) {
    super(harness, schedule, context);
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, schedule } = this;
    const { baseline } = this.context;
    const [fault] = schedule.faults;
    for (let index = 0; index < harness.service.input.length; index++) {
      let goal = new Goal(harness, baseline, index);
      const input = harness.service.input[index];
      // This input needs a value from a lost reply, even though that request may have taken effect.
      if (input && !harness.client.canSend(input)) break;
      const repeats = schedule.feed.way === 'twice' && input !== undefined && mayRepeat(input);
      const isFaulted = fault !== undefined && faultedInput(fault) === index;
      if (isFaulted) await this.arm(goal);
      if (this.hasFired && schedule.kind === 'restart') await this.#awaitListener();
      goal.mayBeUndone = !succeeded(await harness.feed(index), goal) && !(await this.retryIfIdempotent(goal));
      const isLast = index === harness.service.input.length - 1;
      // If the restart cuts off the reply to the last COMMIT, it triggers a retry, which may hide a dead connection.
      const mustBecomeIdle = schedule.kind === 'restart' && fault !== undefined && faultedInput(fault) === index + 1;
      let goalResult = await this.reach(goal, isFaulted || isLast || mustBecomeIdle);
      if (repeats && goalResult === 'handled') {
        this.hasVariedInput = true;
        harness.journal.faultLog.begin(harness.first.instance);
        await harness.feed(index, true);
        goalResult = await this.reach(goal, true);
      }
      if (goalResult === 'undone' && (schedule.kind === 'statement' || schedule.kind === 'restart'))
        goalResult = await this.#repeatUntilHandled(goal);
      const { before } = goal;
      if (goalResult === 'stalled' && this.hasFired && this.#mayFeedAhead(goal)) {
        goal = new Goal(harness, baseline, ++index);
        if (!succeeded(await harness.feed(index), goal)) throw new FedTooEarly();
        goalResult = await this.reach(goal, true);
      }
      const end =
        goalResult === 'stalled'
          ? await this.attemptRecovery(goal, before.state, goal.mayBeUndone ? [index] : [])
          : goalResult;
      if (typeof end === 'object') return end;
      if (this.hasFired && (isFaulted || repeats || index === harness.service.input.length - 1))
        await this.checkQuestionsAndOrder(goal, (end === 'handled' ? goal.after : goal.before).state);
      if (this.faults && !this.hasFired) break;
      // Stop here, because the later inputs may depend on the request that had no effect.
      if (end === 'undone') break;
    }
    return this.reordered ?? 'same';
  }

  /** Waits until the service listens again, because a process may exit when it loses its connections. */
  #awaitListener(): Promise<void> {
    const { harness } = this;
    return harness.waitWhile(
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
    const end = harness.now + (this.waitsBeforeRestart ? harness.service.recoveryTimeout : goal.stallTimeout);
    const retry = async () => {
      await this.awaitService();
      goal.mayBeUndone = !succeeded(await harness.feed(goal.input, true), goal);
      return this.reach(goal, true);
    };
    let goalResult = await retry();
    while (goalResult === 'undone' && harness.now < end) goalResult = await retry();
    if (goalResult !== 'undone') return goalResult;
    const finding = buildFinding(goal, goal.before.state, await harness.state(), false);
    await harness.restart('stopped');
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
    const [input, next] = harness.service.input.slice(goal.input);
    const lags = goal.lags();
    if (
      !this.feedsAhead ||
      goal.mayBeUndone ||
      lags.length === 0 ||
      !input ||
      !next ||
      inputKindKey(input) !== inputKindKey(next)
    )
      return false;
    if (
      input.kind === 'send' &&
      next.kind === 'send' &&
      harness.client.partitionOf(input) !== harness.client.partitionOf(next)
    )
      return false;
    const isInputTopic = (topic: string) => input.kind === 'send' && input.topic === topic;
    return lags.every(
      ({ topic, isSlot }) => isSlot || isInputTopic(topic) || harness.journal.kafka.partitionCount(topic) === 1,
    );
  }
}
