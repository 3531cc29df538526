import type { NewRecord } from '../../../common/model/record.ts';
import type { WorldState } from '../../trace/world-state.ts';

/**
 * Picks the partition in a topic with `spread`. It reads only the log, so that it does not matter which producer sends
 * the record, or whether that producer has restarted.
 */
export function withSpreadPartition(record: NewRecord, { partitions }: WorldState): NewRecord {
  if (record.partition !== null) return record;
  const logs = partitions.get(record.topic) ?? [];
  const logWithKey = logs.find(
    ({ records }) => record.key !== null && records.some((stored) => stored.record.key === record.key),
  );
  const [shortestLog] = logs.toSorted((one, other) => one.records.length - other.records.length);
  return { ...record, partition: (logWithKey ?? shortestLog)?.partition ?? null };
}
