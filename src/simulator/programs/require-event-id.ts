import { type EventIdPaths, extractEventId } from '../../common/model/event-id.js';
import type { ConsumedRecord } from './ports.js';

/** @throws Error if the record has no event id. */
export function requireEventId(record: ConsumedRecord, places: EventIdPaths | undefined): string {
  const id = extractEventId(record, places);
  if (id !== null) return id;
  throw new Error(places ? `the record has no event id in ${places[0]}` : 'the value has no text "event_id"');
}
