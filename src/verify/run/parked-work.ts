// Continues a run after the service has parked (dead-lettered) an input, because a later input may replay the dead
// letters.

import type { Sink } from '../compare/difference.ts';
import { sinkKey } from '../compare/entries.ts';
import type { Harness } from '../harness/harness.ts';
import { carriesInput, firstInputs, inputKindKey } from '../model/inputs.ts';
import type { State } from '../model/state.ts';
import type { InputOrder } from './control-run.ts';
import { withoutDeadLetters } from './dead-letters.ts';
import { ExpectedState, succeeded } from './expected-state.ts';
import { buildFinding, type UnconfirmedFinding, waitForRecovery } from './recovery.ts';
import type { DriverContext } from './schedule-driver.ts';
import { waitUntilIdle } from './without-fault.ts';

/** Returns the finding about a broken replay, or else the given finding. */
export async function continueAfterParking(
  harness: Harness,
  context: DriverContext,
  candidate: UnconfirmedFinding,
): Promise<UnconfirmedFinding> {
  const { diagnosis, input } = candidate.finding;
  if (diagnosis.name !== 'parked') return candidate;
  const { timeline } = harness.journal;
  const eventCount = timeline.length;
  const replayFinding = await new ParkedWork(harness, context, {
    input,
    sink: diagnosis.sink,
    candidate,
  }).sendRemainingInputs();
  // Recovery schedules are planned from the timeline, so it must end with the finding that it explains.
  if (!replayFinding) timeline.length = eventCount;
  return replayFinding ?? candidate;
}

interface Parking {
  readonly input: number;
  readonly sink: Sink;
  readonly candidate: UnconfirmedFinding;
}

class ParkedWork {
  readonly harness: Harness;
  readonly context: DriverContext;
  readonly parking: Parking;
  readonly #parkedInputs: number[];
  /** The sinks that the first parked input changes in the baseline. */
  readonly #workSinks: ReadonlySet<string>;

  constructor(harness: Harness, context: DriverContext, parking: Parking) {
    this.harness = harness;
    this.context = context;
    this.parking = parking;
    const { before, after } = this.#expectedStateAfter(parking.input);
    const changes = context.baseline.checker.compare(before.state, after.state);
    this.#parkedInputs = [parking.input];
    this.#workSinks = new Set(changes.map(({ sink }) => sinkKey(sink)));
  }

  async sendRemainingInputs(): Promise<UnconfirmedFinding | null> {
    const { harness, context, parking } = this;
    const lastReplayInput = harness.service.input.findLastIndex((_, input) => this.#mayReplay(input));
    for (let input = parking.input + 1; input <= lastReplayInput; input++) {
      const expectedState = this.#expectedStateAfter(input);
      const before = await harness.state();
      // A request may correctly be refused because it depends on the parked work.
      if (!succeeded(await harness.sendInput(input), expectedState)) return null;
      await waitUntilIdle(harness, context.baseline, input, 'final');
      const after = await harness.state();
      if (this.#mayReplay(input)) {
        if (this.#hasReplayedAll(expectedState, before, after)) return this.#checkReplay(expectedState);
        continue;
      }
      const parkedAfter = this.#listParked(expectedState.after.state, after);
      const parkedBefore = this.#listParked(expectedState.before.state, before);
      if (parkedAfter.length > parkedBefore.length) this.#parkedInputs.push(input);
    }
    return null;
  }

  /** A replay has nothing to do in the baseline. */
  #mayReplay(index: number): boolean {
    const { input } = this.harness.service;
    const { before, after } = this.#expectedStateAfter(index);
    const isOtherKind = inputKindKey(input[index]) !== inputKindKey(input[this.parking.input]);
    return isOtherKind && !this.#hasDifferentWork(before.state, after.state);
  }

  #hasReplayedAll(expectedState: ExpectedState, before: State, after: State): boolean {
    const parkedItems = this.#listParked(expectedState.before.state, before);
    const remainingItems = this.#listParked(expectedState.after.state, after);
    if (remainingItems.length === 0) return parkedItems.length > 0;
    if (!this.#hasDifferentWork(before, after)) return false;
    // A topic keeps its dead letters, and a table may only mark them.
    if (this.#parkedInputs.length === 1) return true;
    return this.parking.sink.kind === 'topic'
      ? after.records.length - before.records.length >= parkedItems.length
      : !remainingItems.some((item) => parkedItems.includes(item));
  }

  /** The state must match the baseline, or a fault-free run in which the parked inputs arrive just before the replay. */
  async #checkReplay(expectedState: ExpectedState): Promise<UnconfirmedFinding | null> {
    const { harness, context, parking } = this;
    const handledInputs = firstInputs(expectedState.input).filter((input) => !this.#parkedInputs.includes(input));
    const order: InputOrder = { inputs: [...handledInputs, ...this.#parkedInputs, expectedState.input] };
    const isBaselineOrder = order.inputs.every((input, index) => input === index);
    const lateOrderState = isBaselineOrder ? expectedState.after.state : context.finalStateFor(order);
    expectedState.alternativeStates = lateOrderState ? [lateOrderState] : [];
    expectedState.alsoAccept((state) =>
      [expectedState.after.state, ...expectedState.alternativeStates].some(
        (expected) => !this.#hasDifferentWork(expected, state),
      ),
    );
    if ((await expectedState.match()) === 'handled') return null;
    if (!lateOrderState) return { ...parking.candidate, neededControlRuns: [order] };
    await waitForRecovery(expectedState, context.waitingAt(expectedState));
    if ((await expectedState.match()) === 'handled') return null;
    const state = withoutDeadLetters(context.baseline.checker, await harness.state(), lateOrderState);
    const finding = buildFinding(expectedState, this.#expectedStateAfter(parking.input).before.state, state);
    if (finding.pending || ['parked', 'stuck'].includes(finding.diagnosis.name)) return null;
    const isReordered = finding.differences.every(({ kind }) => kind === 'changed') && this.#hasWrittenOutOfOrder();
    // An older value that overwrites a newer one would otherwise look like lost or duplicated work.
    const diagnosis = isReordered ? ({ name: 'different' } as const) : finding.diagnosis;
    return {
      ...parking.candidate,
      finding: { ...finding, diagnosis, replay: { isReordered } },
      state,
      hasWaited: true,
    };
  }

  #hasWrittenOutOfOrder(): boolean {
    const { journal, service } = this.harness;
    const writtenRows = journal.timeline
      .slice(journal.timeline.findLastIndex(({ kind }) => kind === 'input'))
      .flatMap((event) => (event.kind === 'commit' ? event.rows : []))
      .filter(({ table }) => this.#workSinks.has(sinkKey({ kind: 'table', name: table })));
    const positions = this.#parkedInputs
      .map((input) => writtenRows.findLastIndex(({ after }) => carriesInput(after ?? [], service, input)))
      .filter((position) => position >= 0);
    return positions.some((position, index) => position < (positions[index - 1] ?? 0));
  }

  /** Ignores the other sinks, where a correct replay leaves traces such as republished records and audit rows. */
  #hasDifferentWork(expected: State, found: State): boolean {
    return this.context.baseline.checker
      .compare(expected, found)
      .some(({ sink }) => this.#workSinks.has(sinkKey(sink)) && sinkKey(sink) !== sinkKey(this.parking.sink));
  }

  #listParked(expected: State, found: State): string[] {
    return this.context.baseline.checker
      .compare(expected, found)
      .filter(({ sink, kind }) => kind !== 'missing' && sinkKey(sink) === sinkKey(this.parking.sink))
      .map(({ item }) => JSON.stringify(item));
  }

  #expectedStateAfter(input: number): ExpectedState {
    return new ExpectedState(this.harness, this.context.baseline, input);
  }
}
