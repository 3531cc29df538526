import { assertDefined } from '../../common/base/assert.ts';
import { isConsumerFault } from '../model/consumer-fault.ts';
import { firstInputs } from '../model/inputs.ts';
import { isIntended } from '../model/policy.ts';
import { hasResumed } from '../model/resumption.ts';
import type { State } from '../model/state.ts';
import { type ConsumerReaction, classifyReaction, differsOnlyInValues } from './consumer-reaction.ts';
import { ExpectedState, type StateMatch, succeeded } from './expected-state.ts';
import { buildFinding, isFinding, type RecoveryResult, type UnconfirmedFinding, waitForRecovery } from './recovery.ts';
import { ScheduleDriver } from './schedule-driver.ts';
import { sendInOrder } from './without-fault.ts';

/**
 * Sends the inputs up to the one whose record the consumer cannot read at first. The consumer must resume by itself, so
 * it does not get the usual restart.
 */
export class ConsumerFaultDriver extends ScheduleDriver {
  readonly #fault = assertDefined(this.schedule.faults.find(isConsumerFault), 'consumer fault');
  readonly #expectedState = new ExpectedState(this.harness, this.context.baseline, this.#fault.input);
  #requestsBeforeFault = 0;

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, context } = this;
    const fault = this.#fault;
    const expectedState = this.#expectedState;
    await sendInOrder(harness, context.baseline, firstInputs(fault.input));
    // The service may still be busy with work that the state does not show.
    await new ExpectedState(harness, context.baseline, fault.input - 1).reach(context.baseline.quietTime);
    await this.arm(expectedState, () => (this.#requestsBeforeFault = harness.journal.kafkaRequests));
    if (fault.kind === 'fetch')
      expectedState.mayBeUndone = !succeeded(await harness.sendInput(fault.input), expectedState);
    else expectedState.alsoAccept((state) => this.#isExplainedByRetention(state));
    await this.#awaitReaction();
    let result = await this.#recover(await this.reach(expectedState));
    if (result === 'handled' || result === 'undone')
      result = await this.#recover((await this.watchForLateWork(expectedState)) ?? result);
    if (isFinding(result)) return result;
    if (result === 'handled')
      await this.checkQuestionsAndOrder(expectedState, expectedState.after.state, { checksOrder: false });
    return 'same';
  }

  get #hasResumed(): boolean {
    return hasResumed(this.harness.journal.timeline, this.#fault.topic);
  }

  /** A client may back off for seconds before it looks up the new leader. */
  async #awaitReaction(): Promise<void> {
    const { harness } = this;
    const isPending = () =>
      !this.#hasResumed && !harness.journal.kafka.isReadToEnd(this.#fault.topic) && !harness.detectCrashLoop();
    await harness.waitWhile(() => !this.hasFired || isPending(), this.limits.evidenceTimeout);
    if (this.#hasResumed) harness.journal.markActive();
  }

  /** Whether the service processed the surviving record, and differs only because of what we deleted. */
  #isExplainedByRetention(state: State): boolean {
    const { checker, mayShift } = this.context.baseline;
    const { before, after } = this.#expectedState;
    if (!this.#hasResumed) return false;
    // The service may keep its state in the emptied topic.
    if ('startupTopic' in this.#fault) return true;
    // The service may report the gap in a table or topic of its own.
    const compareWith = (other: State) => checker.compare(other, state).filter(({ sink }) => checker.isTouched(sink));
    const differences = compareWith(after.state);
    if (differences.length === 0) return true;
    // The record has a higher offset than in the baseline, which may change the values that the service writes.
    return !mayShift && differsOnlyInValues(differences) && compareWith(before.state).length > 0;
  }

  async #recover(result: StateMatch): Promise<RecoveryResult | 'stopped'> {
    if (result !== 'stalled') return result;
    const { harness, context } = this;
    const expectedState = this.#expectedState;
    let reaction = await this.#classify();
    if (reaction.name !== 'continues' && !harness.detectCrashLoop()) {
      if (reaction.name !== 'stops') this.onUnconfirmed(await this.#toFinding(reaction));
      const recoveryResult = await waitForRecovery(expectedState, context.waitingAt(expectedState));
      if (recoveryResult !== 'stalled') return recoveryResult;
      reaction = await this.#classify();
    }
    if (reaction.name === 'continues')
      return this.attemptRecovery(
        expectedState,
        expectedState.before.state,
        expectedState.mayBeUndone ? [expectedState.input] : [],
      );
    if (reaction.name !== 'stops') return this.#toFinding(reaction);
    const { newLogLines, log } = buildFinding(expectedState, expectedState.before.state, await harness.state());
    harness.journal.observations.consumerStop = {
      process: reaction.process,
      log: newLogLines.length > 0 ? newLogLines : log,
    };
    return 'stopped';
  }

  async #classify(): Promise<ConsumerReaction> {
    const { journal, service } = this.harness;
    const fault = this.#fault;
    const expectedState = this.#expectedState;
    const { timeline } = journal;
    // A service that fails to restart before it contacts Kafka knows nothing of the deleted records.
    const mayHaveNoticed =
      fault.kind === 'fetch'
        ? this.hasFired
        : timeline.some(({ kind }) => kind === 'retention') && journal.kafkaRequests > this.#requestsBeforeFault;
    if (!mayHaveNoticed || (this.#hasResumed && (await expectedState.match()) !== 'stalled'))
      return { name: 'continues' };
    const reaction = classifyReaction({
      fault,
      timeline,
      isAtEnd: journal.kafka.isReadToEnd(fault.topic),
      hasLag: expectedState.lags().some(({ topic }) => topic === fault.topic),
      newLogLines: journal.faultLog.linesNotIn(
        expectedState.baseline.runs.flatMap(({ fullLog }) => fullLog),
        Number.POSITIVE_INFINITY,
      ),
    });
    // A service may announce its stop in a way that we cannot see, such as a failing health check.
    const isDeclared = isIntended(service, fault.kind === 'fetch' ? 'stops-on-fetch-error' : 'stops-after-retention');
    return reaction.name === 'hangs' && isDeclared ? { name: 'stops', process: null } : reaction;
  }

  async #toFinding({ name }: ConsumerReaction): Promise<UnconfirmedFinding> {
    const expectedState = this.#expectedState;
    const state = await this.harness.state();
    const diagnosis =
      name === 'skips'
        ? ({ name: 'lost' } as const)
        : ({ name: 'stuck', how: 'not-resumed', topic: this.#fault.topic } as const);
    const finding = { ...buildFinding(expectedState, expectedState.before.state, state), diagnosis, mayIgnore: [] };
    return { finding, state, hasWaited: true, mayBeUndone: false };
  }
}
