// Sends derived inputs, and records what they do without faults.

import type { Baseline } from '../baseline/baseline.ts';
import { sinkKey } from '../compare/entries.ts';
import type { Harness } from '../harness/harness.ts';
import type { FollowUp, FollowUpPlace } from '../model/follow-up.ts';
import { firstInputs } from '../model/inputs.ts';
import type { State } from '../model/state.ts';
import { deriveInput } from '../plan/follow-up-inputs.ts';
import { hasMoreDeadLetters } from './dead-letters.ts';
import { ExpectedState, succeeded } from './expected-state.ts';
import { sendInOrder, waitUntilIdle } from './without-fault.ts';

export function sendFollowUp(
  harness: Harness,
  { source, input }: Pick<FollowUp, 'source' | 'input'>,
  isRepeat = false,
) {
  const original = harness.service.input[source];
  // A fresh key may hash to another partition.
  const placement = original?.kind === 'send' && { partition: harness.client.partitionOf(original) };
  return harness.sendCopy({ index: source, isRepeat, copy: 1 }, { ...input, ...placement });
}

/** Sends the inputs up to this one without faults, and then the follow-up if there is one. */
export async function sendUpTo(harness: Harness, baseline: Baseline, input: number, followUp: FollowUp | null) {
  await sendInOrder(harness, baseline, firstInputs(input + 1));
  if (!followUp) return;
  await sendFollowUp(harness, followUp);
  await new ExpectedState(harness, baseline, input, followUp).reach(0);
}

/** Returns null if the derived input fails or does nothing, so that it can show no bug. */
export async function recordFollowUp(
  harness: Harness,
  baseline: Baseline,
  place: FollowUpPlace,
): Promise<FollowUp | null> {
  const { journal } = harness;
  const input = deriveInput(baseline, place.source);
  if (!input) return null;
  const original = new ExpectedState(harness, baseline, place.source);
  const previous = new ExpectedState(harness, baseline, place.after);
  await sendInOrder(harness, baseline, firstInputs(place.after + 1));
  const before = await harness.state();
  journal.failures.drain();
  if (!succeeded(await sendFollowUp(harness, { ...place, input }), original)) return null;
  await waitUntilIdle(harness, baseline, place.source, 'final');
  const state = await harness.state();
  const hasFailed = journal.exits.length > 0 || journal.failures.all.length > original.after.failures.length;
  if (hasFailed || previous.lags().length > 0 || !doesSameWork(original, before, state)) return null;
  return {
    ...place,
    input,
    checkpoint: { ...original.after, state, lagging: journal.lags() },
    continuedTopics: baseline.subscriptions.topics.filter((topic) => Math.max(...journal.kafka.recordsIn(topic)) > 1),
  };
}

/** Whether the copy changes more than an inbox, and only tables, topics and stubs that the original changes. */
function doesSameWork(original: ExpectedState, before: State, after: State): boolean {
  const { checker } = original.baseline;
  const originalSinks = checker.compare(original.before.state, original.after.state).map(({ sink }) => sinkKey(sink));
  const sinks = checker.compare(before, after).map(({ sink }) => sink);
  return (
    sinks.some((sink) => checker.roles.kindOf(sink) !== 'inbox') &&
    sinks.every((sink) => originalSinks.includes(sinkKey(sink))) &&
    !hasMoreDeadLetters(checker, before, after)
  );
}
