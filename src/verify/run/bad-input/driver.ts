import { assertDefined } from '../../../common/base/assert.ts';
import type { Difference } from '../../compare/difference.ts';
import { isReadMethod } from '../../compare/roles/call-roles.ts';
import type { Harness } from '../../harness/harness.ts';
import { firstInputs } from '../../model/inputs.ts';
import {
  type BadInputWorkload,
  isPoison,
  isRefusedSend,
  type PoisonFault,
  type RefusedSend,
  type Schedule,
} from '../../model/schedule.ts';
import { externalTarget } from '../../model/side-effect.ts';
import type { State } from '../../model/state.ts';
import { timing, watchTimes } from '../../model/timing.ts';
import { transactionFootprints } from '../../plan/footprint.ts';
import type { InputOrder } from '../control-run.ts';
import { ExpectedState, succeeded } from '../expected-state.ts';
import { buildFinding, recoveryPollInterval, type UnconfirmedFinding } from '../recovery.ts';
import { type DriverContext, ScheduleDriver, type ToleratedDifference } from '../schedule-driver.ts';
import { awaitQuiet } from '../waits.ts';
import { sendInOrder } from '../without-fault.ts';
import { type Damage, findDamage, hasSameTables, hasSameTablesAndEvents } from './other-inputs.ts';

/** Returns the inputs of the control run, or null if it would be a part of the baseline. */
export function orderWithoutRefused({ lastInput }: BadInputWorkload, refused: number): InputOrder | null {
  return lastInput > refused ? { inputs: firstInputs(lastInput + 1).filter((input) => input !== refused) } : null;
}

const isDamaged = ({ lacking, duplicates }: Damage): boolean => lacking.length + duplicates.length > 0;

/** Sends the inputs one at a time, past one that cannot succeed. The service must finish the others. */
export class BadInputDriver extends ScheduleDriver {
  readonly workload: BadInputWorkload;
  readonly #fault: PoisonFault;
  /** The inputs that were sent after the bad one. */
  readonly #laterInputs: number[] = [];
  readonly #failedRequests = new Set<number>();
  /** The expected state of the input that was sent last. */
  #expectedState: ExpectedState;

  constructor(harness: Harness, schedule: Schedule, context: DriverContext, workload: BadInputWorkload) {
    super(harness, schedule, context);
    this.workload = workload;
    this.#fault = assertDefined(schedule.faults.find(isPoison), 'fault');
    this.#expectedState = new ExpectedState(harness, context.baseline, this.#fault.input);
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, workload } = this;
    const { input: badInput, kind } = this.#fault;
    await sendInOrder(harness, this.context.baseline, firstInputs(badInput));
    await this.arm(this.#expectedState);
    if (kind === 'refusal') {
      await this.#send(badInput);
      await harness.waitWhile(() => !this.hasFired, this.limits.evidenceTimeout);
      if (!this.hasFired) return 'same';
    }
    await this.#awaitQuiet(this.limits.processingTime);
    for (let input = kind === 'refusal' ? badInput + 1 : badInput; input <= workload.lastInput; input++) {
      // A later input may depend on this one, so it must not overtake it.
      const isBlocked = this.#laterInputs.length > 0 && isDamaged(await this.#awaitOthers()) && this.#isUnfinished;
      if (isBlocked) return this.#endWith({ name: 'blocks' });
      this.#laterInputs.push(input);
      await this.#send(input);
    }
    return this.#judge();
  }

  async #send(input: number): Promise<void> {
    const { harness } = this;
    this.#expectedState = new ExpectedState(harness, this.context.baseline, input);
    if (harness.service.input[input]?.kind !== 'send') await this.awaitService();
    if (!succeeded(await harness.sendInput(input), this.#expectedState)) this.#failedRequests.add(input);
  }

  async #judge(): Promise<'same' | UnconfirmedFinding> {
    const { harness } = this;
    // A row that the relay has yet to mark as sent would look like a record of the failure.
    const quietTime = Math.max(watchTimes(harness.service).schedule, this.limits.stallTimeout);
    if (!isDamaged(await this.#awaitOthers())) await this.#awaitQuiet(quietTime);
    const damage = await this.#findDamage();
    if (damage.duplicates.length > 0) return this.#toFinding('duplicated', damage.duplicates);
    if (damage.lacking.length === 0 && (await this.#hasGotThrough())) {
      harness.journal.observations.hasEvadedError = true;
      return 'same';
    }
    if (damage.lacking.length === 0) return this.#endWith(await this.#classifyOwnResult());
    const tolerated = this.#tolerateDamage(damage);
    if (tolerated) return this.#endWith(tolerated);
    // A relay that keeps only a cursor shows no waiting work, but resumes it after a restart.
    const lastHitAt = this.faults?.lastHitAt;
    await harness.instances.restart('stopped');
    await this.awaitService();
    const lastDamage = await this.#awaitOthers();
    if (lastDamage.lacking.length === 0 || this.faults?.lastHitAt !== lastHitAt)
      return this.#endWith({ name: 'blocks' });
    const lastTolerated = this.#tolerateDamage(lastDamage);
    return lastTolerated ? this.#endWith(lastTolerated) : this.#toFinding('lost', lastDamage.lacking);
  }

  /** Whether the refused call or event was accepted after all, in a form that we did not recognize. */
  async #hasGotThrough(): Promise<boolean> {
    const fault = this.#fault;
    if (!isRefusedSend(fault) || this.#isUnfinished) return false;
    const differences = this.context.baseline.checker.compare(
      this.#expectedState.after.state,
      await this.harness.state(),
    );
    return differences.every(({ sink }) => sink.kind === 'table' || sink.name !== externalTarget(fault.send));
  }

  /** Returns null if the work of an independent input is gone without a trace. */
  #tolerateDamage({ lacking, isQueued, hasOtherResult }: Damage): ToleratedDifference | null {
    if (this.#isUnfinished || isQueued) return { name: 'blocks' };
    const hasFailedRequest = this.#laterInputs.some((input) => this.#failedRequests.has(input));
    const hasTrace = hasOtherResult || hasFailedRequest || lacking.some(({ kind }) => kind === 'changed');
    return hasTrace || this.#sharesRow ? { name: 'affects-others', differences: lacking } : null;
  }

  /** Says what became of the bad input, if the others are right. A tombstone or an empty object may be ignored. */
  async #classifyOwnResult(): Promise<ToleratedDifference> {
    const fault = this.#fault;
    if (this.harness.detectCrashLoop()) return { name: 'blocks' };
    if (!isRefusedSend(fault) || this.#isUnfinished || this.#failedRequests.has(fault.input))
      return { name: 'contains' };
    const { checker } = this.context.baseline;
    const state = await this.harness.state();
    const { send } = fault;
    const baselineState = this.#expectedState.after.state;
    const differences = checker.compare(baselineState, state);
    // A new call may report the failure.
    if (checker.questions(baselineState, state).some(({ isNewCall }) => isNewCall)) return { name: 'contains' };
    const name = this.#classifyMissingSend(send, state, differences);
    if (!name) return { name: 'contains' };
    this.toleratedFinding = await this.#toFinding('lost', differences);
    return { name, differences };
  }

  /** Returns null if the state shows that the send failed, as a dead letter or a failed status does. */
  #classifyMissingSend(send: RefusedSend['send'], state: State, differences: readonly Difference[]) {
    const { checker } = this.context.baseline;
    const baselineState = this.#expectedState.after.state;
    const controlState = this.#controlState;
    if (controlState && hasSameTablesAndEvents(checker, controlState, state)) return 'drops-refused';
    if (send.kind === 'call')
      return !isReadMethod(send.method) && hasSameTablesAndEvents(checker, baselineState, state)
        ? 'ignores-refusal'
        : null;
    // The missing event also shows in the question about each of its ignored fields.
    const questioned = checker.questions(baselineState, state).flatMap((question) => question.differences);
    const lacksOnlyEvents = [...differences, ...questioned].every(({ kind }) => kind === 'missing');
    return lacksOnlyEvents && hasSameTables(checker, baselineState, state) ? 'drops-refused' : null;
  }

  /** Waits until the other inputs are right, but no longer than the recovery timeout. Activity does not extend that. */
  async #awaitOthers(): Promise<Damage> {
    const { harness } = this;
    const { journal, service } = harness;
    const { stallTimeout } = this.#expectedState;
    const hasDamage = async () => isDamaged(await this.#findDamage());
    if ((await harness.waitWhile(hasDamage, stallTimeout)) === 'event') return this.#findDamage();
    const isLast = this.#expectedState.input === this.workload.lastInput;
    const timeout = Math.max(timing.stall, service.recoveryTimeout);
    const deadline = journal.observedTime + timeout;
    const expectedEnd = harness.now + timeout;
    this.context.waitingAt(this.#expectedState).onWaitStart(() => expectedEnd);
    const mayFinish = async () => {
      // Only the last input has a control run, so an earlier one may be right although it differs.
      if (!isLast && !this.#isUnfinished && journal.idleFor >= stallTimeout) return false;
      const isStarting = journal.exits.length === 0 && (await harness.readinessProblem()) !== null;
      return journal.observedTime < deadline || (isStarting && journal.idleFor <= service.startTimeout);
    };
    while ((await hasDamage()) && (await mayFinish())) await harness.waitFor(recoveryPollInterval);
    return this.#findDamage();
  }

  /** A service that retries for ever never becomes quiet, so the timeout is normal. */
  async #awaitQuiet(quietTime: number): Promise<void> {
    await awaitQuiet(this.harness, quietTime, 2 * quietTime, () => this.#sinceLastError < quietTime);
  }

  get #sinceLastError(): number {
    return this.harness.now - (this.faults?.lastHitAt ?? 0);
  }

  get #isUnfinished(): boolean {
    const isRetrying =
      this.#fault.kind === 'refusal' && this.#sinceLastError < watchTimes(this.harness.service).schedule;
    return isRetrying || this.#expectedState.lags().length > 0 || this.harness.detectCrashLoop() !== null;
  }

  get #sharesRow(): boolean {
    const rowsOf = (input: number) => transactionFootprints(this.context.baseline, input).flatMap(({ rows }) => rows);
    const ownRows = this.#fault.kind === 'refusal' ? rowsOf(this.#fault.input) : [];
    return this.#laterInputs.flatMap(rowsOf).some((row) => ownRows.includes(row));
  }

  /** The state without the refused input, once all inputs are sent. */
  get #controlState() {
    const order = orderWithoutRefused(this.workload, this.#fault.input);
    if (!order) return this.#expectedState.before.state;
    return this.#expectedState.input === this.workload.lastInput ? this.context.finalStateFor(order) : undefined;
  }

  async #findDamage(): Promise<Damage> {
    const { harness } = this;
    const { baseline } = this.context;
    const { checker } = baseline;
    const { input, kind } = this.#fault;
    const { before, after } = new ExpectedState(harness, baseline, input);
    const refused =
      kind === 'refusal'
        ? { input, changes: checker.compare(before.state, after.state), controlState: this.#controlState }
        : null;
    const baselineState = this.#expectedState.after.state;
    const expectation = { checker, service: harness.service, baselineState, laterInputs: this.#laterInputs, refused };
    return findDamage(expectation, await harness.state());
  }

  #endWith(tolerated: ToleratedDifference): 'same' {
    this.tolerated = tolerated;
    return 'same';
  }

  async #toFinding(name: 'lost' | 'duplicated', differences: readonly Difference[]): Promise<UnconfirmedFinding> {
    const expectedState = this.#expectedState;
    const state = await this.harness.state();
    const finding = {
      ...buildFinding(expectedState, expectedState.before.state, state),
      diagnosis: { name },
      differences,
      mayIgnore: [],
    };
    return { finding, state, hasWaited: false, mayBeUndone: false };
  }
}
