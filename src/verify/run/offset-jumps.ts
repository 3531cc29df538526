import type { Diagnosis, Difference } from '../compare/difference.ts';
import type { Lag } from '../harness/kafka-view.ts';
import { isSameSubscription } from '../model/checkpoint.ts';
import { findSkippedRecord } from '../model/policy.ts';
import type { Finding } from '../model/result.ts';
import type { ExpectedState } from './expected-state.ts';

interface JumpReview {
  readonly diagnosis: Diagnosis | null;
  /** The lags on which a consumer may be stuck. */
  readonly lags: readonly Lag[];
  readonly skipped: Finding['skipped'];
}

/**
 * Corrects the diagnosis for a consumer that resumed past its records. It is not stuck on them, and the events that it
 * skipped are not phantoms.
 */
export function reviewJumps(
  expectedState: ExpectedState,
  diagnosis: Diagnosis | null,
  differences: readonly Difference[],
): JumpReview {
  if (!diagnosis) return { diagnosis, lags: expectedState.lags(), skipped: undefined };
  const { kafka } = expectedState.harness.journal;
  const jumps = kafka.positions.findJumps();
  const skipped = findSkippedRecord(jumps, expectedState.harness.service);
  const isPassed = (lag: Lag) => {
    const logEnd = kafka.recordsIn(lag.topic)[lag.partition] ?? 0;
    return jumps.some(
      (jump) => isSameSubscription(jump, lag) && jump.partition === lag.partition && jump.resumedAt >= logEnd,
    );
  };
  const seemsPhantom = diagnosis.name === 'half-done' && diagnosis.event === 'phantom';
  const isLoss = seemsPhantom && skipped !== undefined && differences.every(({ kind }) => kind !== 'extra');
  return {
    diagnosis: isLoss ? { name: 'lost' } : diagnosis,
    lags: expectedState.lags().filter((lag) => !isPassed(lag)),
    skipped,
  };
}
