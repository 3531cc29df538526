import type { RecordRef, TraceEvent } from './event.js';

/** The records that a successful fetch returned to the client; empty for any other event. */
export function fetchedRecords(event: TraceEvent): readonly RecordRef[] {
  if (event.kind !== 'operation' || event.name !== 'fetch' || event.client !== 'ok') return [];
  if (event.result?.kind === 'records') return event.result.records;
  return event.result?.kind === 'record' && event.result.record ? [event.result.record] : [];
}
