import { inSyncBrokers } from '../../trace/log-event.ts';
import type { PartitionState } from '../../trace/partition-state.ts';
import { maxUncommittedRows, type OpenTransaction } from '../../trace/session-history.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';
import { namedTables } from './tables.ts';

/** The size of a table or a log, or a committed offset. */
export interface StoreCount {
  /** The partition that the count belongs to. Null for a table, and empty for a topic without records. */
  readonly log: string | null;
  /** Uniquely identifies the count within a run. */
  readonly key: string;
  readonly text: string;
  /** Null if the group has no offset; absent if the text is not a count. */
  readonly value?: number | null;
}

/** Counts the rows of each table. Rows that open transactions have inserted are counted separately. */
export function tableCounts(
  world: WorldState,
  uncommitted: readonly OpenTransaction[],
  { words }: Formatter,
): StoreCount[] {
  return namedTables(world, null).map(({ database, name, table: { size, info } }) => {
    const writers = uncommitted.filter(
      (transaction) =>
        transaction.database === database && transaction.changes.some(({ table }) => table === info.name),
    );
    const inserts = writers
      .flatMap(({ changes }) => changes)
      .filter(({ table, kind }) => table === info.name && kind === 'insert');
    const isCapped = writers.some(({ changes }) => changes.length >= maxUncommittedRows);
    const text =
      inserts.length === 0 ? words.size(name, size) : words.sizeWithUncommitted(name, size, inserts.length, isCapped);
    return { log: null, key: `table ${name}`, text, value: size };
  });
}

/** Returns a count for each partition that ever had a record, followed by its groups' offsets. */
export function kafkaCounts(world: WorldState, format: Formatter): StoreCount[] {
  return [...world.partitions].flatMap(([topic, logs]) => {
    const nonEmptyLogs = logs.filter(({ end }) => end > 0);
    if (nonEmptyLogs.length === 0)
      return [{ log: '', key: `topic ${topic}`, text: format.words.logSize(topic, 0), value: 0 }];
    return nonEmptyLogs.flatMap((log) =>
      logCounts(log, nonEmptyLogs.length > 1 ? `${format.partition(log, 'alone')}:` : topic, world, format),
    );
  });
}

function logCounts(state: PartitionState, name: string, world: WorldState, format: Formatter): StoreCount[] {
  const {
    words,
    wording: { kafka },
  } = format;
  const { topic, partition, records, markers, replicas, highWatermark } = state;
  const log = `${topic} ${partition}`;
  const remark = (text: string): StoreCount => ({ log, key: '', text });
  const groups = [...world.groups.values()].filter((group) => topicsOf(group).includes(topic));
  const paused = [...world.processes.keys()].filter((process) =>
    world.pausedPartitions(process, topic).includes(partition),
  );
  const inSync = replicas && kafka.inSyncCount(inSyncBrokers(replicas).length, replicas.replicas.length);
  return [
    {
      log,
      key: `log ${log}`,
      text: words.logSize(name, records.length) + uncommittedNote([state], format),
      value: records.length,
    },
    ...(markers.length > 0 ? [remark(kafka.markers(markers.length))] : []),
    ...(inSync ? [remark(replicas.leader === null ? kafka.noLeader : inSync)] : []),
    ...groups.map(({ name: group }) => {
      const value = world.committed(group, topic, partition);
      // A transaction marker counts as lag, which the number of records does not show.
      const lag = markers.length > 0 && value !== null ? ` ${kafka.lag(highWatermark - value)}` : '';
      return { log, key: `group ${group} ${log}`, text: words.groupAt(group, value) + lag, value };
    }),
    ...paused.map((consumer) => remark(kafka.isPaused(consumer))),
  ];
}

/** Returns the suffix for a record count if some records are in an open or aborted transaction. */
export function uncommittedNote(logs: readonly PartitionState[], { wording }: Formatter): string {
  const countInState = (wanted: string) =>
    logs.reduce(
      (sum, { records }) => sum + records.filter(({ transaction }) => transaction?.state === wanted).length,
      0,
    );
  const note = wording.kafka.transactionCounts(countInState('open'), countInState('aborted'));
  return note && ` (${note})`;
}

/** Adds the earlier value to each count that has changed. A log that `before` lacks was empty, with unknown offsets. */
export function withChanges(
  counts: readonly StoreCount[],
  before: readonly StoreCount[],
  { words }: Formatter,
): StoreCount[] {
  const previousValues = new Map(before.map(({ key, value }) => [key, value]));
  return counts.map((count) => {
    if (before.length === 0 || count.value === undefined) return count;
    const isNewStore = !previousValues.has(count.key) && !count.key.startsWith('group ');
    const previous = isNewStore ? 0 : previousValues.get(count.key);
    if (previous === undefined || previous === count.value) return count;
    return { ...count, text: `${count.text} (${words.previousValue(previous)})` };
  });
}
