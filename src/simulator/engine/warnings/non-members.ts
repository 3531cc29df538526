import { partitionKey } from '../../../common/model/record.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { polledRecords } from '../../trace/fetched-records.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { World } from '../world/world.ts';
import { findNextStep, listParticipants, type WatchedStep, type Watcher } from './run-warning.ts';

function isNoMember(name: string, group: string, { en, ru }: LocalText): LocalText {
  return {
    en: `${name} is not a member of group ${group}, so ${en}; add "subscribe: true", or "subscribe: false" if you mean that`,
    ru: `${name} не входит в группу ${group}, поэтому ${ru}; добавьте "subscribe: true" или, если так и задумано, "subscribe: false"`,
  };
}

const texts = {
  sharesPartition: (name: string, group: string, other: string) =>
    isNoMember(name, group, {
      en: `it reads the same partition as ${other}, and no timeout evicts it`,
      ru: `читает ту же партицию, что и ${other}, и по таймауту его не исключат`,
    }),
  missesPartitions: (name: string, group: string) =>
    isNoMember(name, group, { en: 'it never reads the added partitions', ru: 'новые партиции он читать не будет' }),
};

/** Finds the results that a member would not have, for actors that are no members only because a key is missing. */
export class NonMembers implements Watcher {
  /** The consumers that have read a partition since they started, by group and partition. */
  readonly #readers = new Map<string, Set<string>>();
  readonly #warnedGroups = new Set<string>();

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'process') this.#forget(event.name);
      else if (event.kind === 'operation' && event.name === 'leave') this.#forget(event.actor);
      else if (event.kind === 'operation') this.#checkReaders(watched, event.actor, event);
      else if (event.kind === 'partitions-added') warnOfAddedPartitions(watched, event.topic);
    }
  }

  #forget(name: string): void {
    for (const readers of this.#readers.values()) readers.delete(name);
  }

  #checkReaders({ world, warn }: WatchedStep, name: string, fetch: TraceEvent): void {
    const group = world.participant(name).group?.name;
    if (group === undefined || this.#warnedGroups.has(group)) return;
    for (const { topic, partition } of polledRecords(fetch)) {
      const key = partitionKey(group, topic, partition);
      const readers = this.#readers.get(key) ?? new Set();
      this.#readers.set(key, readers.add(name));
      const nonMember = readers.size > 1 ? [name, ...readers].find((reader) => isImplicit(world, reader)) : undefined;
      if (nonMember === undefined) continue;
      warn(texts.sharesPartition(nonMember, group, [...readers].find((reader) => reader !== nonMember) ?? ''));
      this.#warnedGroups.add(group);
      return;
    }
  }
}

function warnOfAddedPartitions(watched: WatchedStep, topic: string): void {
  const { world } = watched;
  for (const { name } of listParticipants(world)) {
    const { group } = world.participant(name);
    if (!group || !topicsOf(group).includes(topic) || !isImplicit(world, name)) continue;
    if (findNextStep(watched, name)) watched.warn(texts.missesPartitions(name, group.name));
  }
}

function isImplicit(world: World, name: string): boolean {
  return world.participant(name).consumer?.spec.isImplicit === true && !world.processes.has(name);
}
