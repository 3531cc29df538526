import type { RecordRef, TraceEvent } from './event.ts';

/** The records that a successful fetch gave to the code; empty for any other event. A program gets one at a time. */
export function fetchedRecords(event: TraceEvent): readonly RecordRef[] {
  if (event.kind !== 'operation' || event.name !== 'fetch' || event.client !== 'ok') return [];
  if (event.result?.kind === 'records') return event.result.records;
  return event.result?.kind === 'record' && event.result.record ? [event.result.record] : [];
}

/** The records that the consumer's position has moved past in this event. */
export function polledRecords(event: TraceEvent): readonly RecordRef[] {
  const batch =
    event.kind === 'operation' && event.client === 'ok' && event.result?.kind === 'record' && event.result.batch;
  return batch || (isFromBatch(event) ? [] : fetchedRecords(event));
}

/** Whether a program took its next record from the batch of an earlier poll. */
export function isFromBatch(event: TraceEvent): boolean {
  return event.kind === 'operation' && event.result?.kind === 'record' && event.result.isFromBatch === true;
}
