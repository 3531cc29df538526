// What a correct service may do differently when it works on several inputs at once.

import type { Baseline } from '../baseline/baseline.ts';
import type { UnconfirmedFinding } from './recovery.ts';

/**
 * If the transactions of several inputs interleave, the final state may match no serial order, and the diagnosis
 * becomes `interleaved`. This does not apply to an event that was never published.
 */
export function diagnoseInterleaving({ checker }: Baseline, candidate: UnconfirmedFinding): UnconfirmedFinding {
  const { finding } = candidate;
  const { diagnosis, differences } = finding;
  const outboxes = checker.roles.tablesWithRole('outbox');
  const isUnsent =
    diagnosis.name === 'half-done' &&
    !diagnosis.isFromOutbox &&
    !differences.some(({ sink, kind }) => kind === 'missing' && outboxes.includes(sink.name));
  if (isUnsent || ['stuck', 'parked'].includes(diagnosis.name)) return candidate;
  return { ...candidate, finding: { ...finding, diagnosis: { name: 'interleaved' }, mayIgnore: [] } };
}

/** Whether one of an input's events triggers another, so that the events of several inputs may mix. */
export function hasEventStages({ runs, subscriptions }: Baseline, inputs: readonly number[]): boolean {
  return inputs.some((input) => {
    const topics = (runs[0].checkpoints[input + 1]?.sideEffects ?? []).flatMap(({ effect }) =>
      effect.kind === 'produce' ? effect.topic : [],
    );
    return topics.length > 1 && topics.some((topic) => subscriptions.topics.includes(topic));
  });
}
