import { recordName } from '../../../common/model/record.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { WriteTarget } from '../../trace/write-targets.ts';
import { createSpellingLookup } from '../event-ids.ts';
import type { Evidence, EvidenceTexts } from '../invariant.ts';
import { groupLogs, nextReadOffset } from '../read-offsets.ts';
import { isAbortedOrAbandoned, openTransactions } from '../transactions.ts';
import { listSuccessors } from './replaced-groups.ts';

/** Why a difference is not a violation yet. */
export const inTransitTexts = {
  'waits-for-offset': ({ group, record }) => ({
    en: `The data may still catch up: group ${group} has yet to process ${record} and commit its offset.`,
    ru: `Данные ещё могут сойтись: группе ${group} осталось обработать ${record} и закоммитить offset.`,
  }),
  'waits-for-relay': ({ event, table }) => ({
    en: `The data may still catch up: ${event} is waiting in ${table} to be published.`,
    ru: `Данные ещё могут сойтись: событие ${event} лежит в таблице ${table} и ждёт отправки.`,
  }),
  'waits-for-replica': ({ database }) => ({
    en: `The data may still catch up: replica ${database} is behind its primary.`,
    ru: `Данные ещё могут сойтись: реплика ${database} отстаёт.`,
  }),
  'waits-for-client': ({ actor }) => ({
    en: `The data may still catch up: ${actor} has a transaction open or is waiting for a reply.`,
    ru: `Данные ещё могут сойтись: ${actor} не завершил транзакцию или ждёт ответа.`,
  }),
} satisfies EvidenceTexts;

export type InTransit = Evidence<keyof typeof inTransitTexts>;

/**
 * Returns the events that some group has yet to read, by id. All groups count, because any of them may forward an
 * event, unless another group has replaced it as the writer of `target`.
 */
export function findUnreadEvents(world: WorldState, target?: WriteTarget): Map<string, InTransit> {
  const unread = new Map<string, InTransit>();
  for (const group of world.groups.values()) {
    if (world.consumersOf(group.name).length === 0) continue;
    for (const log of groupLogs(world, group)) {
      if (target && listSuccessors(world, group.name, log.topic, target).length > 0) continue;
      const nextOffset = nextReadOffset(world, group, log);
      for (const { record, event, step } of log.records) {
        if (record.offset < nextOffset || isAbortedOrAbandoned(world, record)) continue;
        const args = { group: group.name, record: recordName(record) };
        unread.set(event ?? args.record, { code: 'waits-for-offset', step, args });
      }
    }
  }
  return unread;
}

/** The first event in the database's outbox that a relay may still publish. */
export function findUnpublishedEvent(world: WorldState, database: string, isDrained: boolean): InTransit | undefined {
  // A cursor or CDC relay marks no rows, so only the drain shows that it has skipped one.
  const mayStillBeRelayed =
    !isDrained &&
    [...world.processes.values()].some((process) => process.program === 'relay' && process.database === database);
  const spellingsOf = createSpellingLookup(world);
  for (const { table } of world.tablesOf('source', database)) {
    for (const event of table.events()) {
      const isWaiting = table.info.binding?.pendingColumns
        ? table.ofEvent(event).some((row) => table.isPending(row))
        : mayStillBeRelayed && spellingsOf(event, table.eventType).every((id) => world.recordsOf(id).length === 0);
      if (isWaiting)
        return { code: 'waits-for-relay', step: 0, args: { event, table: `${database}.${table.info.name}` } };
    }
  }
  return undefined;
}

export function findReplicaLag({ replicas, commitCounts }: WorldState, database: string): InTransit | undefined {
  const replica = replicas.get(database);
  if (!replica || commitCounts.get(database) === commitCounts.get(replica.of)) return undefined;
  return { code: 'waits-for-replica', step: 0, args: { database } };
}

export function findUnfinishedClient(unfinished: readonly string[], world: WorldState): InTransit | undefined {
  const actor = unfinished[0] ?? openTransactions(world).find(({ isAbandoned }) => !isAbandoned)?.actor;
  return actor === undefined ? undefined : { code: 'waits-for-client', step: 0, args: { actor } };
}

/** Finds any work that may still change `target` or one of the databases. */
export function findInTransit(
  target: WriteTarget,
  databases: readonly string[],
  runEnd: { readonly unfinished: readonly string[] | null; readonly isDrained: boolean },
  world: WorldState,
): InTransit | undefined {
  return [
    findUnfinishedClient(runEnd.unfinished ?? [], world),
    ...databases.map((database) => findReplicaLag(world, database)),
    ...[...world.databases.keys()].map((database) => findUnpublishedEvent(world, database, runEnd.isDrained)),
    ...findUnreadEvents(world, target).values(),
  ].find((work) => work !== undefined);
}
