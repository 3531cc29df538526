import { type EventIdPaths, extractEventId } from '../../common/model/event-id.ts';
import type { ConsumedRecord } from './ports.ts';

/** @throws Error if the record has no event id. */
export function requireEventId(record: ConsumedRecord, paths: EventIdPaths | undefined): string {
  const id = extractEventId(record, paths);
  if (id !== null) return id;
  throw new Error(paths ? `the record has no event id in ${paths[0]}` : 'the value has no text "event_id"');
}
