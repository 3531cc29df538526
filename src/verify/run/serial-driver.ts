import { inputKindKey, mayRepeat } from '../model/inputs.ts';
import { faultedInput } from '../model/schedule.ts';
import { ExpectedState, type StateMatch, succeeded } from './expected-state.ts';
import { continueAfterParking } from './parked-work.ts';
import { buildFinding, isFinding, type UnconfirmedFinding } from './recovery.ts';
import { ScheduleDriver, SentTooEarly } from './schedule-driver.ts';

/** Sends one input at a time. The service must reach each baseline checkpoint. */
export class SerialDriver extends ScheduleDriver {
  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness } = this;
    const { baseline } = this.context;
    for (let index = 0; this.#canSend(index); index++) {
      let expectedState = new ExpectedState(harness, baseline, index);
      const before = expectedState.before.state;
      const isVaried = this.#isFaulted(index) || this.#isRepeated(index);
      let stateMatch = await this.#sendInput(expectedState);
      if (stateMatch === 'stalled' && this.hasFired && this.#maySendAhead(expectedState)) {
        index++;
        expectedState = new ExpectedState(harness, baseline, index);
        if (!succeeded(await harness.sendInput(index), expectedState)) throw new SentTooEarly();
        stateMatch = await this.reach(expectedState);
      }
      const recover = (result: StateMatch) => {
        if (result === 'stalled')
          return this.attemptRecovery(expectedState, before, expectedState.mayBeUndone ? [index] : []);
        return result;
      };
      let inputResult = await recover(stateMatch);
      if (isFinding(inputResult)) return this.#continueIfParked(inputResult);
      if (this.faults && !this.hasFired) break;
      // The later inputs may depend on a request that had no effect.
      const isLast = inputResult === 'undone' || !this.#canSend(index + 1);
      if (isLast) inputResult = await recover((await this.watchForLateWork(expectedState)) ?? inputResult);
      if (isFinding(inputResult)) return inputResult;
      if (this.hasFired && (isVaried || isLast))
        await this.checkQuestionsAndOrder(
          expectedState,
          (inputResult === 'handled' ? expectedState.after : expectedState.before).state,
        );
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
    return this.schedule.workload.way === 'twice' && input !== undefined && mayRepeat(input);
  }

  /** Sends an input, with its fault or its duplicate, and waits for its expected state. */
  async #sendInput(expectedState: ExpectedState): Promise<StateMatch> {
    const { harness } = this;
    const { dropsConnections = false, retriesFailedRequest } = this.context.definition;
    const index = expectedState.input;
    const isFaulted = this.#isFaulted(index);
    if (isFaulted) await this.arm(expectedState);
    if (this.hasFired && dropsConnections) await this.#awaitListener();
    this.isSending = true;
    expectedState.mayBeUndone =
      !succeeded(await harness.sendInput(index), expectedState) && !(await this.retryIfIdempotent(expectedState));
    this.isSending = false;
    // If the restart cuts off the reply to the last COMMIT, it triggers a retry, which may hide a dead connection.
    const mustBecomeIdle = dropsConnections && this.#isFaulted(index + 1);
    const waitsForQuiet = isFaulted || mustBecomeIdle || !this.#canSend(index + 1);
    let result = await this.reach(expectedState, { waitsForQuiet });
    if (isFaulted && !this.hasFired && result !== 'stalled')
      result = (await this.watchForLateWork(expectedState)) ?? result;
    if (this.#isRepeated(index) && result === 'handled') {
      this.hasVariedInput = true;
      harness.journal.faultLog.begin(harness.first.instance);
      await harness.sendInput(index, { isRepeat: true });
      result = await this.reach(expectedState);
    }
    if (result !== 'undone' || !retriesFailedRequest) return result;
    // The service may still retry the request by itself, and our retry would then duplicate it.
    return (await this.watchForLateWork(expectedState)) ?? this.#repeatUntilHandled(expectedState);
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
  async #repeatUntilHandled(expectedState: ExpectedState): Promise<StateMatch> {
    const { harness } = this;
    const deadline =
      harness.now + (this.waitsBeforeRestart ? harness.service.recoveryTimeout : expectedState.stallTimeout);
    let sentAt = harness.now;
    const wasHitAgain = () => (this.faults?.lastHitAt ?? 0) > sentAt;
    const retry = async () => {
      await this.awaitService();
      sentAt = harness.now;
      expectedState.mayBeUndone = !succeeded(
        await harness.sendInput(expectedState.input, { isRepeat: true }),
        expectedState,
      );
      const result = await this.reach(expectedState);
      return result === 'undone' ? ((await this.watchForLateWork(expectedState)) ?? result) : result;
    };
    let stateMatch = await retry();
    while (stateMatch === 'undone' && (sentAt < deadline || wasHitAgain())) stateMatch = await retry();
    if (stateMatch !== 'undone') return stateMatch;
    const finding = buildFinding(expectedState, expectedState.before.state, await harness.state());
    await harness.instances.restart('stopped');
    stateMatch = await retry();
    if (stateMatch === 'handled') this.fixedByRestart ??= finding;
    return stateMatch;
  }

  /**
   * Whether to send the next input early, which is allowed only if Kafka keeps the two in order. A skipped record is
   * lost only when the consumer commits a later offset, so the next record must arrive before a restart causes
   * redelivery.
   */
  #maySendAhead(expectedState: ExpectedState): boolean {
    const { harness } = this;
    const [input, nextInput] = harness.service.input.slice(expectedState.input);
    const lags = expectedState.lags();
    if (!this.context.maySendAhead || expectedState.mayBeUndone || lags.length === 0) return false;
    if (!input || !nextInput || inputKindKey(input) !== inputKindKey(nextInput)) return false;
    const areRecords = input.kind === 'send' && nextInput.kind === 'send';
    if (areRecords && harness.client.partitionOf(input) !== harness.client.partitionOf(nextInput)) return false;
    const isInputTopic = (topic: string) => input.kind === 'send' && input.topic === topic;
    return lags.every(
      ({ topic, isSlot }) => isSlot || isInputTopic(topic) || harness.journal.kafka.partitionCount(topic) === 1,
    );
  }
}
