import type { FollowUp } from '../model/follow-up.ts';
import { mayRepeat } from '../model/inputs.ts';
import { faultedInput } from '../model/schedule.ts';
import type { State } from '../model/state.ts';
import { findFinalPlace, findImmediatePlace, follows } from '../plan/follow-up-inputs.ts';
import { ExpectedState, type StateMatch } from './expected-state.ts';
import { continueAfterParking } from './parked-work.ts';
import { buildFinding, isFinding, type RecoveryResult, type UnconfirmedFinding } from './recovery.ts';
import { ScheduleDriver, SentTooEarly } from './schedule-driver.ts';

/**
 * Sends one input at a time. The service must reach each baseline checkpoint. If no input follows the faulted one, a
 * derived one does.
 */
export class SerialDriver extends ScheduleDriver {
  #hasSentFollowUpAhead = false;

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness } = this;
    const { baseline } = this.context;
    for (let index = 0; this.#canSend(index); index++) {
      let expectedState = new ExpectedState(harness, baseline, index);
      const before = expectedState.before.state;
      const isVaried = this.#isFaulted(index) || this.#isRepeated(index);
      let stateMatch = await this.#sendInput(expectedState);
      if (stateMatch === 'stalled' && this.hasFired && this.#maySendAhead(expectedState)) {
        const loss = await this.#sendFollowUpAhead(expectedState);
        if (loss) return loss;
        if (follows(harness.service, index, index + 1)) {
          expectedState = new ExpectedState(harness, baseline, ++index);
          if (!(await this.send(expectedState))) throw new SentTooEarly();
          stateMatch = await this.reach(expectedState);
        }
      }
      const inputResult = await this.#recover(expectedState, stateMatch, before);
      if (isFinding(inputResult)) return this.#continueIfParked(inputResult);
      if (this.faults && !this.hasFired) break;
      // The later inputs may depend on a request that had no effect.
      const isLast = inputResult === 'undone' || !this.#canSend(index + 1);
      const followUp = isLast && inputResult === 'handled' ? await this.#findFinalFollowUp(index) : null;
      if (isLast && !followUp) return this.#finish(expectedState, inputResult, before);
      if (this.hasFired && isVaried) await this.checkQuestionsAndOrder(expectedState, expectedState.after.state);
      if (followUp) return this.#finishWithFollowUp(new ExpectedState(harness, baseline, index, followUp));
    }
    return this.reorderingFinding ?? 'same';
  }

  #recover(expectedState: ExpectedState, match: StateMatch, before: State): Promise<RecoveryResult> | RecoveryResult {
    if (match !== 'stalled') return match;
    const { input, mayBeUndone, followUp } = expectedState;
    return this.attemptRecovery(expectedState, before, mayBeUndone && !followUp ? [input] : []);
  }

  /** Watches for late work after the last input. */
  async #finish(expectedState: ExpectedState, match: StateMatch, before: State): Promise<'same' | UnconfirmedFinding> {
    const result = await this.#recover(expectedState, (await this.watchForLateWork(expectedState)) ?? match, before);
    if (isFinding(result)) return result;
    const expected = (result === 'handled' ? expectedState.after : expectedState.before).state;
    if (this.hasFired) await this.checkQuestionsAndOrder(expectedState, expected);
    return this.reorderingFinding ?? 'same';
  }

  async #findFinalFollowUp(index: number): Promise<FollowUp | null> {
    const place = findFinalPlace(this.schedule, this.harness.service);
    const followUp = place?.after === index ? await this.context.followUpAt(place) : null;
    return followUp && this.harness.client.canSend(followUp.input) ? followUp : null;
  }

  async #finishWithFollowUp(expectedState: ExpectedState): Promise<'same' | UnconfirmedFinding> {
    const before = expectedState.before.state;
    const result = await this.#recover(expectedState, await this.#sendInput(expectedState), before);
    return isFinding(result) ? result : this.#finish(expectedState, result, before);
  }

  /**
   * In the rerun of a schedule that needed a restart, checks whether a later record makes the consumer commit past the
   * unfinished one. Returns null if there is no such record to send.
   * @throws SentTooEarly if nothing is lost, because the record may have ended the stall that the rerun looks for.
   */
  async #sendFollowUpAhead({ input, before }: ExpectedState): Promise<UnconfirmedFinding | null> {
    const { harness, context } = this;
    const place = findImmediatePlace(this.schedule, harness.service);
    const followUp = context.waitsBeforeRestart && place?.source === input ? await context.followUpAt(place) : null;
    if (!followUp) return null;
    this.#hasSentFollowUpAhead = true;
    const expectedState = new ExpectedState(harness, context.baseline, input, followUp);
    const isStalled = (await this.send(expectedState)) && (await this.reach(expectedState)) === 'stalled';
    const hasCommittedPast = isStalled && expectedState.lags().length === 0;
    const result = hasCommittedPast ? await this.attemptRecovery(expectedState, before.state, []) : null;
    if (result && isFinding(result)) return result;
    throw new SentTooEarly();
  }

  protected override get waitsBeforeRestart(): boolean {
    return this.#hasSentFollowUpAhead ? this.context.definition.waitsBeforeRestart === true : super.waitsBeforeRestart;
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
    const isFaulted = !expectedState.followUp && this.#isFaulted(index);
    if (isFaulted) await this.arm(expectedState);
    if (this.hasFired && dropsConnections) await this.#awaitListener();
    this.isSending = true;
    expectedState.mayBeUndone = !(await this.send(expectedState)) && !(await this.retryIfIdempotent(expectedState));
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
      expectedState.mayBeUndone = !(await this.send(expectedState, { isRepeat: true }));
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
   * Whether an input that follows this one may be sent early, which needs Kafka to keep their events in order. A skipped record is
   * lost only when the consumer commits a later offset, so the next record must arrive before a restart causes
   * redelivery.
   */
  #maySendAhead(expectedState: ExpectedState): boolean {
    const { harness } = this;
    const input = harness.service.input[expectedState.input];
    const lags = expectedState.lags();
    if (!this.context.maySendAhead || expectedState.mayBeUndone || lags.length === 0) return false;
    const isInputTopic = (topic: string) => input?.kind === 'send' && input.topic === topic;
    return lags.every(
      ({ topic, isSlot }) => isSlot || isInputTopic(topic) || harness.journal.kafka.partitionCount(topic) === 1,
    );
  }
}
