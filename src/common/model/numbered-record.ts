import { defaultEventIdPath, type EventIdPaths, extractEventId, withEventId } from './event-id.ts';
import type { NewRecord } from './record.ts';

/** Appends `-number` to the key and the event id, so that `count` records differ and spread over the partitions. */
export function numberedRecord(
  record: NewRecord,
  number: number,
  count: number,
  eventIdPaths?: EventIdPaths,
): NewRecord {
  if (count === 1) return record;
  const id = extractEventId(record, eventIdPaths);
  const idPath = eventIdPaths?.find((candidate) => extractEventId(record, [candidate]) !== null) ?? defaultEventIdPath;
  const numbered = id === null ? record : withEventId(record, [idPath], `${id}-${number}`);
  return { ...numbered, key: record.key === null ? null : `${record.key}-${number}` };
}
