import { type LogRecord, recordName } from '../../common/model/record.ts';
import type { LogTruncated } from '../trace/store-event.ts';

/** Takes the place of the group in the key of a record or a partition, for data that all groups share. */
export const noOwner = '';

/** Builds a dictionary key from a consumer group and a record. */
export function recordKey(group: string, record: Pick<LogRecord, 'topic' | 'partition' | 'offset'>): string {
  return `${group} ${recordName(record)}`;
}

/** Deletes the entries of the lost records, because new records will reuse their offsets. */
export function forgetTruncated(byRecordKey: Record<string, unknown>, truncated: LogTruncated): void {
  for (const key of Object.keys(byRecordKey)) {
    const offset = Number(key.slice(key.lastIndexOf('@') + 1));
    const isInPartition = key.endsWith(recordKey(noOwner, { ...truncated, offset }));
    if (isInPartition && offset >= truncated.offset) delete byRecordKey[key];
  }
}
