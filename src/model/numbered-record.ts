import { eventIdOf, type NewRecord } from './record.js';

/** Appends `-number` to the key and the event id, so that `count` records differ and spread over the partitions. */
export function numberedRecord(record: NewRecord, number: number, count: number): NewRecord {
  if (count === 1) return record;
  const id = eventIdOf(record.value);
  const value =
    record.value === null || id === null
      ? record.value
      : JSON.stringify({ ...(JSON.parse(record.value) as object), event_id: `${id}-${number}` });
  return { ...record, key: record.key === null ? null : `${record.key}-${number}`, value };
}
