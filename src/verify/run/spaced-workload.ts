import type { Baseline } from '../baseline/baseline.ts';
import type { Harness } from '../harness/harness.ts';
import { isRequest } from '../model/inputs.ts';
import { timing } from '../model/timing.ts';
import type { ExpectedState } from './expected-state.ts';
import type { RecoveryResult } from './recovery.ts';
import { SentTooEarly } from './schedule-driver.ts';
import type { WaitLimits } from './wait-limits.ts';
import { awaitRequest } from './waits.ts';

export interface SpacedWorkloadContext {
  readonly harness: Harness;
  readonly baseline: Baseline;
  readonly limits: WaitLimits;
  send(input: number): Promise<unknown>;
  hasFired(): boolean;
  /** Must end the hold, because a request is waiting for it. */
  onBlocked(): void;
}

/**
 * Sends the first input and, once its side effect is held, the others with pauses, so that each is a separate batch.
 * Returns false if nothing was held.
 */
export async function sendSpaced(
  [firstInput = 0, ...laterInputs]: readonly number[],
  context: SpacedWorkloadContext,
): Promise<boolean> {
  const { harness, baseline, limits } = context;
  const { journal, service } = harness;
  const gap = Math.min(Math.max(timing.inputGap, baseline.quietTime), timing.hold / laterInputs.length);
  journal.observations.backlog = 'built';
  await sendDuringHold(firstInput, context);
  if ((await harness.waitWhile(() => !context.hasFired(), limits.evidenceTimeout)) === 'timeout') return false;
  for (const input of laterInputs) {
    const timelineLength = journal.timeline.length;
    await sendDuringHold(input, context);
    if (input === laterInputs.at(-1)) break;
    // The pause starts when the service has the input. A sequential consumer does not fetch it during the hold.
    const isUnread = () =>
      !isRequest(service.input[input]) &&
      journal.timeline.slice(timelineLength).every(({ kind }) => kind !== 'fetched');
    if ((await harness.waitWhile(isUnread, gap)) === 'event') await harness.waitFor(gap);
  }
  return true;
}

async function sendDuringHold(input: number, context: SpacedWorkloadContext): Promise<void> {
  const { harness, limits } = context;
  const { observations } = harness.journal;
  const timeout = Math.min(timing.gate + limits.processingTime, timing.requestHold);
  await awaitRequest(harness, context.send(input), timeout, async (isPending) => {
    observations.backlog = 'timeout';
    context.onBlocked();
    if ((await harness.waitWhile(isPending, limits.stallTimeout)) === 'event') observations.backlog = 'synchronous';
  });
}

/**
 * A dropped record is lost only when a later offset is committed, and the last input has no successor. So this sends a
 * duplicate of a finished input before `recover` restarts the stalled service.
 * @throws FedTooEarly if the state changes afterwards, because the duplicate may be the cause.
 */
export async function recoverAfterRepeat(
  expectedState: ExpectedState,
  inputs: readonly number[],
  recover: () => Promise<RecoveryResult>,
): Promise<RecoveryResult> {
  const { harness, baseline } = expectedState;
  const inputsToRepeat = (await expectedState.match()) === 'stalled' ? findInputsToRepeat(expectedState, inputs) : [];
  if (inputsToRepeat.length === 0) return recover();
  const stalledState = await harness.state();
  const requireSameState = async () => {
    if (baseline.checker.compare(stalledState, await harness.state()).length > 0) throw new SentTooEarly();
  };
  for (const input of inputsToRepeat) await harness.sendInput(input, { isRepeat: true });
  await expectedState.reach(baseline.quietTime);
  await requireSameState();
  const result = await recover();
  await requireSameState();
  return result;
}

/** Returns the last committed input of each partition that ends in fetched but uncommitted records. */
function findInputsToRepeat(expectedState: ExpectedState, inputs: readonly number[]): number[] {
  const { service, client } = expectedState.harness;
  const toRepeat = expectedState.lags().flatMap(({ topic, partition, records, isFetched }) => {
    const partitionInputs = inputs.filter((index) => {
      const input = service.input[index];
      return input?.kind === 'send' && input.topic === topic && client.partitionOf(input) === partition;
    });
    // The last `records` inputs of the partition are uncommitted.
    const lastCommitted = partitionInputs.at(-records - 1);
    return isFetched ? (lastCommitted ?? []) : [];
  });
  return [...new Set(toRepeat)];
}
