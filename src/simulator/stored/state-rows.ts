/** Display rows for tables, logs, effects, replicas and groups. A sign marks the rows that the current step changed. */
import { lsnText } from '../../common/model/lsn.ts';
import type { Row, RowChange } from '../../common/model/sql.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { GroupMember } from '../trace/group-event.ts';
import type { PartitionState } from '../trace/partition-state.ts';
import { eventsOf } from '../trace/steps.ts';
import type { RowsCommitted } from '../trace/store-event.ts';
import type { TableRows } from '../trace/table-rows.ts';
import { topicsOf } from '../trace/world-event.ts';
import type { WorldState } from '../trace/world-state.ts';

export interface StoreRow {
  readonly sign: '+' | '~' | '-' | '';
  readonly values: Row;
}

export const headers = {
  log: ['OFFSET', 'KEY', 'EVENT'],
  ledger: ['EFFECT', 'EVENT', 'BY'],
  replicas: ['REPLICA', 'PRIMARY', 'CURRENT-LSN', 'REPLAY-LSN'],
  groups: ['GROUP', 'TOPIC', 'PARTITION', 'CURRENT-OFFSET', 'LOG-END-OFFSET', 'LAG', 'CONSUMER-ID'],
} as const;

export function tableRows(table: TableRows, step: number): StoreRow[] {
  return [...table.rows()].map(({ values, step: writtenAtStep, change }) => {
    if (writtenAtStep !== step || step === 0) return { sign: '', values };
    return { sign: change === 'insert' ? '+' : '~', values };
  });
}

export function changedRow({ kind, before, after }: RowChange): StoreRow {
  const signs = { insert: '+', update: '~', delete: '-', truncate: '-' } as const;
  return { sign: signs[kind], values: after ?? before ?? [] };
}

/** The last `limit` records of a partition. */
export function logRows({ records }: PartitionState, step: number, limit: number): StoreRow[] {
  return records.slice(-limit).map(({ record: { offset, key, value }, event, step: appendedAtStep }) => ({
    sign: appendedAtStep === step && step > 0 ? '+' : '',
    values: [String(offset), key, event ?? value],
  }));
}

/** The last `limit` effects. */
export function ledgerRows({ ledger, step }: WorldState, limit: number): StoreRow[] {
  return ledger.slice(-limit).map(({ effect, event, actor, step: doneAtStep }) => ({
    sign: doneAtStep === step ? '+' : '',
    values: [effect, event ?? '-', actor],
  }));
}

/** Each replica's replay LSN next to the current LSN of its primary. */
export function replicaRows({ replicas, commitCounts }: WorldState, committed: readonly RowsCommitted[]): StoreRow[] {
  const lsn = (database: string) => lsnText(commitCounts.get(database) ?? 0);
  return [...replicas].map(([name, { of: primary }]) => {
    const hasAdvanced = committed.some(
      ({ database, position }) => position !== undefined && [name, primary].includes(database),
    );
    return { sign: hasAdvanced ? '~' : '', values: [name, primary, lsn(primary), lsn(name)] };
  });
}

/** The groups as `kafka-consumer-groups --describe` lists them, without unused partitions. */
export function groupRows(
  world: WorldState,
  events: readonly TraceEvent[],
  partitionsOf: (member: GroupMember, topic: string) => readonly number[],
): StoreRow[] {
  const movedOffsetKeys = new Set(
    [...eventsOf(events, 'offset-committed'), ...eventsOf(events, 'offset-expired')].map(
      ({ group, topic, partition }) => `${group} ${topic} ${partition}`,
    ),
  );
  const subscriptions = [...world.groups.values()].flatMap((group) =>
    topicsOf(group).map((topic) => ({ ...group, topic })),
  );
  return subscriptions.flatMap(({ name, topic }) =>
    (world.partitions.get(topic) ?? []).flatMap(({ partition, end, highWatermark }): StoreRow[] => {
      const committed = world.committed(name, topic, partition);
      const member = world.memberships
        .get(name)
        ?.members.find((candidate) => partitionsOf(candidate, topic).includes(partition));
      if (committed === null && end === 0 && !member) return [];
      const lag = committed === null ? '-' : highWatermark - committed;
      const values = [name, topic, partition, committed ?? '-', highWatermark, lag, member?.memberId ?? '-'];
      return [{ sign: movedOffsetKeys.has(`${name} ${topic} ${partition}`) ? '~' : '', values: values.map(String) }];
    }),
  );
}

/** Returns at most `limit` rows. If there are more and some have changed, keeps only changed rows. */
export function limitRows(rows: readonly StoreRow[], limit: number): readonly StoreRow[] {
  if (rows.length <= limit) return rows;
  const changed = rows.filter(({ sign }) => sign !== '');
  return (changed.length > 0 ? changed : rows).slice(0, limit);
}
