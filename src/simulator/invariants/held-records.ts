import { partitionKey } from '../../common/model/record.ts';
import type { RecordAppended } from '../trace/store-event.ts';
import type { CheckedEvent } from './checked-event.ts';
import { noOwner } from './record-key.ts';

interface HeldRecord {
  readonly appended: RecordAppended;
  /** The transactional id, until the record's transaction ends. */
  readonly openTransaction: string | undefined;
}

/** For each partition, the records from the first record of an open transaction onward. */
export type HeldRecords = Record<string, HeldRecord[]>;

/** Returns the records that the event makes visible to a `read_committed` consumer, in log order. */
export function releaseRecords(held: HeldRecords, event: CheckedEvent): RecordAppended[] {
  if (event.kind !== 'record-appended' && event.kind !== 'marker-appended' && event.kind !== 'log-truncated') return [];
  const { topic, partition } = event.kind === 'record-appended' ? event.record : event;
  const key = partitionKey(noOwner, topic, partition);
  let queue = held[key] ?? [];
  if (event.kind === 'record-appended') queue.push({ appended: event, openTransaction: event.transactionalId });
  else if (event.kind === 'log-truncated')
    queue = queue.filter(({ appended }) => appended.record.offset < event.offset);
  else {
    queue = queue.flatMap((entry) => {
      if (entry.openTransaction !== event.transactionalId) return entry;
      return event.outcome === 'committed' ? { ...entry, openTransaction: undefined } : [];
    });
  }
  const firstOpen = queue.findIndex(({ openTransaction }) => openTransaction !== undefined);
  const released = queue.splice(0, firstOpen < 0 ? queue.length : firstOpen);
  if (queue.length > 0) held[key] = queue;
  else delete held[key];
  return released.map(({ appended }) => appended);
}
