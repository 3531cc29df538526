import type { TraceEvent } from '../../trace/event.ts';
import type { Evidence } from '../invariant.ts';
import { type EvidenceCode, hasEvidenceTrait } from '../registry.ts';

/**
 * An invariant reports a record as soon as it is sent, if a consumer that started now would begin after it. That is
 * certain only once a consumer does. Returns the index of that event, or null if `index` is not such a record.
 */
export function findRecordSkip(
  { code }: Evidence<EvidenceCode>,
  index: number,
  trace: readonly TraceEvent[],
): number | null {
  const appended = trace[index];
  if (appended?.kind !== 'record-appended' || !hasEvidenceTrait(code, 'skipped-record')) return null;
  const { topic, partition, offset } = appended.record;
  const skipIndex = trace.findIndex(
    (event, eventIndex) =>
      eventIndex > index &&
      event.kind === 'position-moved' &&
      event.cause === 'reset' &&
      event.topic === topic &&
      event.partition === partition &&
      event.offset > offset,
  );
  return skipIndex < 0 ? null : skipIndex;
}
